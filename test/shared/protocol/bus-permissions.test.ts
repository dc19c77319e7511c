// The table of who may do what, held against what is said on the bus; that NATS keeps it is shown in test/coordinator/link.
import { expect, test } from 'vitest';
import type { ServerName } from '../../../shared/model/names.ts';
import { permissionsOfAgent } from '../../../shared/protocol/bus-permissions.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { fitsSubject } from '../../support/bus/memory-bus.ts';

const [own, other] = ['g1.example.com', 'g2'] as ServerName[] as [ServerName, ServerName];
const { publish, subscribe } = permissionsOfAgent(own);
const fits = (subject: string, patterns: readonly string[]) =>
  patterns.some((pattern) => fitsSubject(subject, pattern));

test('an agent speaks for its own server, to any subscriber', () => {
  const ofItself = [
    ...(['beat', 'report', 'outcome', 'view', 'hail'] as const).map((kind) => subjects[kind](own)),
    ...(['probe', 'probed', 'rumour'] as const).map((kind) => subjects[kind](other, own)),
  ];
  expect(ofItself.filter((subject) => !fits(subject, publish))).toEqual([]);
  const others = [
    ...(['beat', 'report', 'outcome', 'view', 'hail'] as const).map((kind) => subjects[kind](other)),
    ...(['probe', 'probed', 'rumour'] as const).map((kind) => subjects[kind](own, other)),
    subjects.rumour(other, null),
    ...(['order', 'bundle', 'hailed', 'rosterOf'] as const).map((kind) => subjects[kind](own)),
    subjects.ask(),
    subjects.roster(),
  ];
  expect(others.filter((subject) => fits(subject, publish))).toEqual([]);
});

test('an agent hears what is for it or for every server, and nothing else', () => {
  const forIt = [
    ...(['order', 'bundle', 'hailed', 'rosterOf'] as const).map((kind) => subjects[kind](own)),
    ...(['probe', 'probed', 'rumour'] as const).map((kind) => subjects[kind](own, other)),
    subjects.rumour(other, null),
    subjects.ask(),
    subjects.roster(),
  ];
  expect(forIt.filter((subject) => !fits(subject, subscribe))).toEqual([]);
  const others = [
    ...(['order', 'bundle', 'hailed', 'rosterOf', 'report', 'outcome', 'beat'] as const).map((kind) =>
      subjects[kind](other),
    ),
    subjects.probe(other, own),
    subjects.probed(other, own),
  ];
  expect(others.filter((subject) => fits(subject, subscribe))).toEqual([]);
});
