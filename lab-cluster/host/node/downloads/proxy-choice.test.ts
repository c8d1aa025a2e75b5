// Tests the choice of a proxy against sample outputs of reg, scutil and gsettings.
import { expect, test } from 'vitest';
import { fakeSurroundings } from '../../../testing/downloads/fake-surroundings.node.ts';
import type { NetworkSettings } from '../../downloads/transport.ts';
import { createProxyChoice } from './proxy-choice.ts';
import type { Surroundings } from './surroundings.ts';

type Computer = Partial<Surroundings>;
const PROXY = 'proxy.test:3128';

function chosen(computer: Computer, settings?: NetworkSettings): Promise<string> {
  const proxyFor = createProxyChoice(settings, fakeSurroundings(computer));
  return proxyFor(new URL('https://www.files.test/a')).then((proxy) => proxy?.host ?? 'direct', String);
}

function windows(values: Readonly<Record<string, string>>, flags = '09', hive = 'HKCU'): Computer {
  const rowsOf = (key: string): readonly string[] => {
    if (key.includes('Policies')) return hive === 'HKLM' ? ['ProxySettingsPerUser    REG_DWORD    0x0'] : [];
    if (!key.startsWith(hive)) return [];
    if (key.endsWith('Connections'))
      return [`DefaultConnectionSettings    REG_BINARY    4600000007000000${flags}00000000000000`];
    return Object.entries(values).map(
      ([name, value]) => `${name}    ${value.startsWith('0x') ? 'REG_DWORD' : 'REG_SZ'}    ${value}`,
    );
  };
  return {
    platform: 'win32',
    outputOf: async (_program, [, key = '']) => `\r\n${[key, ...rowsOf(key)].join('\r\n    ')}\r\n\r\n`,
  };
}

const macOs = (...lines: string[]): Computer => ({
  platform: 'darwin',
  outputOf: async () => `<dictionary> {\n  ${lines.join('\n  ')}\n}\n`,
});
const gnome = (...lines: string[]): Computer => ({
  outputOf: async () => lines.map((line) => `org.gnome.system.proxy${line}\n`).join(''),
});
const kde = (...lines: string[]): Computer => ({
  environment: { XDG_CURRENT_DESKTOP: 'KDE', HOME: '/home/me' },
  textOf: async (file) =>
    file === '/home/me/.config/kioslaverc' ? `[Proxy Settings]\n${lines.join('\n')}\n` : undefined,
});
const withWpad = (computer: Computer, address = '10.0.0.9'): Computer => ({
  ...computer,
  lookUp: async (name) => (name === 'wpad' ? [address] : []),
});

const ON_WINDOWS = { AutoConfigURL: '', ProxyEnable: '0x1', ProxyServer: PROXY };
const ON_MAC = ['HTTPSEnable : 1', 'HTTPSPort : 3128', 'HTTPSProxy : proxy.test'];
const ON_GNOME = [" mode 'manual'", ".http host 'proxy.test'", '.http port 3128', ".https host ''", '.https port 0'];
const WITH_SCRIPT = windows({ ...ON_WINDOWS, AutoConfigURL: 'http://pac.test/a.pac' });

test.each<readonly [string, string, Computer]>([
  ['a new Windows', 'direct', windows({ ProxyEnable: '0x0' })],
  ['a new Windows in a network with WPAD', '(WPAD)', withWpad(windows({}))],
  ['Windows with WPAD blocked by DNS', 'direct', withWpad(windows({}), '0.0.0.0')],
  ['Windows without auto-detect', 'direct', withWpad(windows({}, '01'))],
  ['Windows with one proxy', PROXY, windows(ON_WINDOWS)],
  ['Windows with a proxy for all users', PROXY, windows(ON_WINDOWS, '03', 'HKLM')],
  ['Windows with a disabled proxy', 'direct', windows({ ...ON_WINDOWS, ProxyEnable: '0x0' })],
  [
    'Windows with a proxy for each scheme',
    PROXY,
    windows({ ...ON_WINDOWS, ProxyServer: `http=a.test:1;https=${PROXY};socks=b.test:2` }),
  ],
  ['Windows with an exception', 'direct', windows({ ...ON_WINDOWS, ProxyOverride: '10.*;*.FILES.*' })],
  ['Windows with other exceptions', PROXY, windows({ ...ON_WINDOWS, ProxyOverride: 'files.test;(;<local>' })],
  ['Windows with SOCKS', 'SOCKS', windows({ ...ON_WINDOWS, ProxyServer: 'socks=b.test:2' })],
  ['Windows with a script', '(PAC)', WITH_SCRIPT],
  ['Windows that blocks reg', 'cannot read', { platform: 'win32' }],
  ['a new macOS', 'direct', macOs('ExceptionsList : <array> {', '  0 : *.local', '}', 'FTPPassive : 1')],
  [
    'macOS with a proxy',
    PROXY,
    macOs(...ON_MAC, 'SOCKSEnable : 1', '__SCOPED__ : <dictionary> {', '    HTTPSEnable : 0', '}'),
  ],
  [
    'macOS with an exception',
    'direct',
    macOs('ExceptionsList : <array> {', '  0 : 169.254/16', '  1 : *.test', '}', ...ON_MAC),
  ],
  ['macOS with SOCKS', 'SOCKS', macOs('SOCKSEnable : 1')],
  [
    'macOS with a script',
    '(PAC)',
    macOs('ProxyAutoConfigEnable : 1', 'ProxyAutoConfigURLString : http://pac.test/a.pac'),
  ],
  ['macOS with WPAD', '(WPAD)', withWpad(macOs('ProxyAutoDiscoveryEnable : 1'))],
  ['Linux without a desktop', 'direct', {}],
  ['GNOME with a proxy', PROXY, gnome(' ignore-hosts @as []', ...ON_GNOME)],
  ['GNOME with a disabled proxy', 'direct', gnome(" mode 'none'", ...ON_GNOME.slice(1))],
  ['GNOME with an exception', 'direct', gnome(" ignore-hosts ['::1', 'files.test']", ...ON_GNOME)],
  ['GNOME with SOCKS', 'SOCKS', gnome(" mode 'manual'", ".socks host 'b.test'", '.socks port 2')],
  ['GNOME with a script', '(PAC)', gnome(" autoconfig-url 'http://pac.test/a.pac'", " mode 'auto'")],
  ['GNOME with a hanging gsettings', 'cannot read', { outputOf: () => Promise.reject(new Error('timed out')) }],
  ['KDE with a proxy', PROXY, kde('ProxyType=1', 'httpsProxy=http://proxy.test 3128')],
  ['KDE with a script', '(PAC)', kde('ProxyType=2')],
])('%s gives: %s', async (_name, expected, computer) => {
  expect((await chosen(computer)).split(';')[0]).toContain(expected);
});

test('a refusal names two ways, and both work', async () => {
  expect(await chosen(WITH_SCRIPT)).toMatch(/HTTPS_PROXY=.*NO_PROXY='\*' to connect directly$/);
  expect(await chosen({ ...WITH_SCRIPT, environment: { HTTPS_PROXY: 'http://mine.test' } })).toBe('mine.test');
  expect(await chosen({ ...WITH_SCRIPT, environment: { NO_PROXY: '*' } })).toBe('direct');
  expect(await chosen(WITH_SCRIPT, {})).toContain('http.proxy, or add www.files.test to http.noProxy');
  expect(await chosen(WITH_SCRIPT, { proxy: 'http://mine.test' })).toBe('mine.test');
  expect(await chosen(WITH_SCRIPT, { noProxy: 'www.files.test' })).toBe('direct');
});

test('with http.proxySupport off, only a variable names a proxy', async () => {
  const settings = { proxy: 'http://mine.test', isProxySupportOff: true };
  expect(await chosen(WITH_SCRIPT, settings)).toBe('direct');
  expect(await chosen({ environment: { HTTPS_PROXY: PROXY } }, settings)).toBe(PROXY);
});

test('chooses the proxy by the settings, HTTPS_PROXY and NO_PROXY', async () => {
  const by = (NO_PROXY: string, proxy = '') => chosen({ environment: { HTTPS_PROXY: PROXY, NO_PROXY } }, { proxy });
  for (const list of ['*', 'a, FILES.test', '.test', '*.test', 'test:443']) expect(await by(list), list).toBe('direct');
  for (const list of ['', 'les.test', 'files.test:80', '10.0.0.0/8']) expect(await by(list), list).toBe(PROXY);
  expect(await by('', 'https://other.test')).toBe('other.test');
  expect(await by('', 'socks5://other.test')).toContain('cannot use a SOCKS proxy');
  expect(await by('', 'ftp://other.test')).toContain('is not an http:// or https:// URL');
});
