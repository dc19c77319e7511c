// The proxy variables, as people write them for curl and Python.
import { expect, test } from 'vitest';
import { chooseProxy } from '../../../coordinator/outbound/choose-proxy.ts';

test.each([
  ['https://a', {}, undefined],
  ['https://a', { http_proxy: 'http://p:1' }, undefined],
  ['http://a', { https_proxy: 'http://p:1' }, undefined],
  ['http://a', { HTTP_PROXY: 'http://p:1/' }, 'http://p:1/'],
  ['https://a', { https_proxy: 'https://p:1', HTTPS_PROXY: 'http://q:2' }, 'https://p:1/'],
  ['https://a', { https_proxy: '', HTTPS_PROXY: ' q:2 ' }, 'http://q:2/'],
  ['https://a', { https_proxy: 'ann:p@ss@[fd00::1]:1' }, 'http://ann:p%40ss@[fd00::1]:1/'],
  ['https://a', { https_proxy: 'p:1', NO_PROXY: 'a' }, undefined],
  ['https://a', { all_proxy: 'p:1', http_proxy: 'q:2' }, 'http://p:1/'],
  ['http://a', { ALL_PROXY: 'p:1' }, 'http://p:1/'],
  ['https://a', { all_proxy: 'socks5://p:1', https_proxy: 'q:2' }, 'http://q:2/'],
  ['https://a', { all_proxy: 'p:1', no_proxy: 'a' }, undefined],
])('%s with %j uses the proxy %s', (url, environment, proxy) => {
  expect(chooseProxy(new URL(url), environment)?.href).toBe(proxy);
});

test.each([
  ['*', 'chat.example', true],
  ['corp.example', 'chat.corp.example', true],
  ['corp.example', 'mycorp.example', false],
  ['.corp.example', 'corp.example.', true],
  ['a, *.Corp.Example b,', 'chat.corp.example', true],
  ['chat.example:443', 'chat.example', true],
  ['chat.example:443', 'chat.example:5000', false],
  ['10.0.0.0/8', '10.1.2.3:5000', true],
  ['10.1.2.9/24', '10.1.2.3', true],
  ['10.0.0.0/16,2.3,10.1.2.3/99,10.1.2.3/x,.', '10.1.2.3', false],
  ['::1', '[::1]:5000', true],
  ['[fd00:0::1]:5000', '[fd00::1]:5000', true],
  ['fd00::/8', '[fd00::1]', true],
  ['', 'localhost', false],
])('no_proxy=%s covers %s: %s', (no_proxy, host, isDirect) => {
  expect(chooseProxy(new URL(`https://${host}`), { https_proxy: 'p:1', no_proxy }) === null).toBe(isDirect);
});

test.each([
  'socks5://ann:4711@p:1',
  'http://ann:4711/x@p:1',
  'ann:4711#@p:1',
  'ann:4711%@p:1',
  'ann:4711@p:x',
])('%s is refused without its password', (https_proxy) => {
  const choose = () => chooseProxy(new URL('https://a'), { https_proxy });
  expect(choose).toThrow(/^https_proxy of the coordinator must have the form(?!.*4711)/);
});

test('a SOCKS proxy in all_proxy is named, and not bypassed', () => {
  expect(() => chooseProxy(new URL('https://a'), { all_proxy: 'socks5h://p:1' })).toThrow(
    /^all_proxy of the coordinator must have the form .*; SOCKS is not supported$/,
  );
});
