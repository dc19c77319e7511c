// May an order run? A table of everything that must keep one from running, and of what must not.
import { describe, expect, test } from 'vitest';
import { admitOrder, verifyOrder } from '../../../../agent/privileged/orders/admit.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Order } from '../../../../shared/model/plan/order.ts';
import { generateSigningKeys, signAsCoordinator } from '../../../../shared/protocol/signing.ts';
import { makeOrder, self } from './make-order.ts';

const keys = generateSigningKeys();
const other = generateSigningKeys();

describe('verifyOrder', () => {
  test('gives back the order that the coordinator signed', () => {
    const order = makeOrder();
    expect(verifyOrder(signAsCoordinator(order, keys), keys.publicPem, self)).toEqual({ ok: true, order });
  });

  const step = makeOrder().step;
  const elsewhere = 'gluster2' as ServerName;
  const refused: [string, unknown, RegExp][] = [
    ['an order for another server', { ...makeOrder(), server: elsewhere }, /is for gluster2/],
    [
      'a step on another server',
      makeOrder({ step: { ...step, server: elsewhere } as Order['step'] }),
      /this server is/,
    ],
    ['an unknown kind of step', { ...makeOrder(), step: { kind: 'format', server: self } }, /the order/],
    ['a path that climbs', { ...makeOrder(), step: { ...step, path: '/bricks/../etc' } }, /the order/],
    ['a relative path', { ...makeOrder(), step: { ...step, path: 'etc' } }, /the order/],
    ['a path with a newline', { ...makeOrder(), step: { ...step, path: '/b/a\nb' } }, /the order/],
    ['an id with a slash', { ...makeOrder(), id: '1.grow/x' }, /the order/],
    ['an id with a newline', { ...makeOrder(), id: '1\n2' }, /the order/],
    ['an empty id', { ...makeOrder(), id: '' }, /the order/],
    ['epoch 0', { ...makeOrder(), epoch: 0 }, /the order/],
    ['an epoch that is no number', { ...makeOrder(), epoch: '7' }, /the order/],
    ['a fraction of an epoch', { ...makeOrder(), epoch: 1.5 }, /the order/],
    ['no deadline', { ...makeOrder(), deadline: undefined }, /the order/],
    ['null', null, /the order/],
    ['a list', [], /the order/],
  ];
  test.each(refused)('refuses %s even when it is signed', (_, order, sentence) => {
    const signed = signAsCoordinator(order as Order, keys);
    const verified = verifyOrder(signed, keys.publicPem, self);
    expect(verified).toMatchObject({ ok: false, sentence: expect.stringMatching(sentence) });
  });

  test('refuses signed text that is not JSON', () => {
    const signed = signAsCoordinator(makeOrder(), keys);
    const { signature } = signAsCoordinator('x' as unknown as Order, keys);
    expect(verifyOrder({ payload: '"x"', signature }, keys.publicPem, self).ok).toBe(false);
    expect(verifyOrder({ ...signed, payload: '{' }, keys.publicPem, self).ok).toBe(false);
  });

  const unsigned: [string, { payload: string; signature: string }][] = [
    ['another key', signAsCoordinator(makeOrder(), other)],
    [
      'a changed order',
      { ...signAsCoordinator(makeOrder(), keys), payload: JSON.stringify(makeOrder({ epoch: 9 })) },
    ],
    ['no signature', { ...signAsCoordinator(makeOrder(), keys), signature: '' }],
    ['a short signature', { ...signAsCoordinator(makeOrder(), keys), signature: 'AAAA' }],
    [
      'a signature of zeros',
      { ...signAsCoordinator(makeOrder(), keys), signature: Buffer.alloc(64).toString('base64') },
    ],
  ];
  test.each(unsigned)('refuses an order with %s', (_, signed) => {
    expect(verifyOrder(signed, keys.publicPem, self)).toEqual({
      ok: false,
      sentence: 'the signature is not of the pinned coordinator key',
    });
  });
});

describe('admitOrder', () => {
  const young = 'a ticket of a moment ago';
  const cases: [string, Partial<Order>, number, string | null][] = [
    [
      'an order with a ticket of a moment ago, whatever its deadline is',
      { ticket: young, deadline: 0 },
      0,
      null,
    ],
    [
      'an order with another ticket, whatever its deadline is',
      { ticket: 'one of an hour ago' },
      0,
      'it arrived too late: its ticket has expired',
    ],
    ['a ticket of a lower epoch', { ticket: young, epoch: 6 }, 7, 'epoch 6 is outdated'],
    ['a withdrawn order', { ticket: young, isWithdrawn: true }, 0, 'the coordinator has withdrawn it'],
    ['the first order of all', { epoch: 1 }, 0, null],
    ['an order of the epoch that was obeyed last', { epoch: 7 }, 7, null],
    ['an order of a higher epoch', { epoch: 8 }, 7, null],
    ['an order of a lower epoch', { epoch: 6 }, 7, 'epoch 6 is outdated: this server has accepted epoch 7'],
  ];
  test.each(cases)('%s', (_, fields, highestEpoch, sentence) => {
    const standing = { highestEpoch, isYoung: (ticket: string) => ticket === young };
    const admitted = admitOrder(makeOrder({ ticket: young, ...fields }), standing);
    if (sentence === null) expect(admitted).toEqual({ ok: true });
    else expect(admitted).toMatchObject({ ok: false, sentence: expect.stringContaining(sentence) });
  });

  test('refuses an order without a ticket', () => {
    const { ticket: _, ...order } = makeOrder();
    expect(admitOrder(order, { highestEpoch: 0, isYoung: () => true }).ok).toBe(false);
  });
});
