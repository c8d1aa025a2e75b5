// Reads the proxy settings of Windows, macOS, GNOME and KDE, as far as they apply to HTTPS.
import { isLoopback, isUnspecified, parseIp } from '../../../base/text/ip.ts';
import { queryRegistry, type Surroundings } from './surroundings.ts';

export interface SystemProxy {
  /** HOST:PORT or a URL. Empty for a direct connection. */
  readonly proxy: string;
  /** Names with wildcards, addresses and CIDR ranges that bypass the proxy. */
  readonly exceptions: readonly string[];
  /** Why kubelab cannot follow the settings. It continues "…, because". */
  readonly problem?: string;
}

interface Configured {
  readonly proxy?: string | undefined;
  readonly exceptions?: readonly string[];
  readonly hasSocks?: boolean;
  readonly hasScript?: boolean;
  readonly autoDetects?: boolean;
}

const INTERNET_SETTINGS = String.raw`Microsoft\Windows\CurrentVersion\Internet Settings`;
/** Bits in the ninth byte of DefaultConnectionSettings. */
const WINDOWS_FLAGS = { script: 4, autoDetect: 8 };
const KDE_TYPES = { manual: '1', script: '2', autoDetect: '3' };

export async function readSystemProxy(surroundings: Surroundings): Promise<SystemProxy> {
  const configured = await readerFor(surroundings)(surroundings).catch(() => undefined);
  const unusable = (problem: string): SystemProxy => ({ proxy: '', exceptions: configured?.exceptions ?? [], problem });
  if (configured === undefined) return unusable("kubelab cannot read your computer's proxy settings");
  const { proxy = '', exceptions = [], hasSocks = false, hasScript = false, autoDetects = false } = configured;
  // A script overrides the list of exceptions too.
  if (hasScript) return { ...unusable("kubelab cannot run your computer's proxy script (PAC)"), exceptions: [] };
  if (proxy !== '') return { proxy, exceptions };
  if (hasSocks) return unusable("kubelab cannot use your computer's SOCKS proxy");
  if (autoDetects && (await announcesScript(surroundings)))
    return unusable("kubelab cannot run your network's proxy script (WPAD)");
  return { proxy, exceptions };
}

/**
 * Windows detects proxies by default, and most networks have none. So the setting alone must not block downloads.
 * Simplified: a script that only DHCP announces goes unnoticed.
 */
async function announcesScript({ lookUp }: Surroundings): Promise<boolean> {
  const addresses = (await lookUp('wpad').catch(() => [])).flatMap((address) => parseIp(address) ?? []);
  // Hosts files and DNS filters turn WPAD off with these answers.
  return addresses.some((ip) => !isLoopback(ip) && !isUnspecified(ip) && ip.bytes[0] !== 255);
}

function readerFor({
  platform,
  environment,
}: Surroundings): (surroundings: Surroundings) => Promise<Configured | undefined> {
  if (platform === 'win32') return readWindows;
  if (platform === 'darwin') return readMacOs;
  return environment['XDG_CURRENT_DESKTOP']?.includes('KDE') === true ? readKde : readGnome;
}

/** Simplified: it reads the settings of the LAN, not those of a VPN connection. */
async function readWindows(surroundings: Surroundings): Promise<Configured | undefined> {
  const query = (key: string): Promise<string | undefined> => queryRegistry(surroundings, key);
  const policy = await query(`HKLM\\Software\\Policies\\${INTERNET_SETTINGS}`);
  const key = `${/ProxySettingsPerUser +REG_DWORD +0x0\b/.test(policy ?? '') ? 'HKLM' : 'HKCU'}\\Software\\${INTERNET_SETTINGS}`;
  const [settings, connections = ''] = await Promise.all([query(key), query(`${key}\\Connections`)]);
  if (settings === undefined) return undefined;
  const value = valuesIn(`${settings}\n${connections}`, /^ +(\w+) +REG_\w+(.*)/gm);
  const flags = Number.parseInt(value('DefaultConnectionSettings').slice(16, 18) || '09', 16);
  const servers = Number(value('ProxyEnable')) === 0 ? [] : wordsIn(value('ProxyServer'));
  return {
    proxy:
      servers.find((each) => each.startsWith('https='))?.replace('https=', '') ??
      servers.find((each) => !each.includes('=')),
    exceptions: wordsIn(value('ProxyOverride')),
    hasSocks: servers.some((each) => each.startsWith('socks=')),
    hasScript: value('AutoConfigURL') !== '' || (flags & WINDOWS_FLAGS.script) !== 0,
    autoDetects: (flags & WINDOWS_FLAGS.autoDetect) !== 0,
  };
}

async function readMacOs({ outputOf }: Surroundings): Promise<Configured | undefined> {
  const text = await outputOf('/usr/sbin/scutil', ['--proxy']);
  if (text === undefined) return undefined;
  // Deeper lines belong to single interfaces.
  const value = valuesIn(text, /^ {2}(\w+) : (.*)/gm);
  return {
    proxy: value('HTTPSEnable') === '1' ? withPort(value('HTTPSProxy'), value('HTTPSPort')) : '',
    exceptions: /^ {2}ExceptionsList : <array> \{([^}]*)/m.exec(text)?.[1]?.match(/(?<= : )\S+/g) ?? [],
    hasSocks: value('SOCKSEnable') === '1',
    hasScript: value('ProxyAutoConfigEnable') === '1' && value('ProxyAutoConfigURLString') !== 'http://wpad/wpad.dat',
    autoDetects: value('ProxyAutoDiscoveryEnable') === '1' || value('ProxyAutoConfigEnable') === '1',
  };
}

/** A computer without the program or its schema has no such settings. */
async function readGnome({ outputOf }: Surroundings): Promise<Configured> {
  const args = ['list-recursively', 'org.gnome.system.proxy'];
  // Another gsettings on the PATH may lack access to the desktop's settings.
  const text = (await outputOf('/usr/bin/gsettings', args)) ?? (await outputOf('gsettings', args)) ?? '';
  const value = valuesIn(
    text.replace(/['[\]]|@as /g, ''),
    /^org\.gnome\.system\.proxy[. ]((?:(?:https?|socks) )?\S+) (.*)/gm,
  );
  if (value('mode') === 'auto') return { hasScript: value('autoconfig-url') !== '', autoDetects: true };
  if (value('mode') !== 'manual') return {};
  const server = (scheme: string): string => withPort(value(`${scheme} host`), value(`${scheme} port`));
  return {
    proxy: server('https') || server('http'),
    exceptions: withSubdomains(value('ignore-hosts')),
    hasSocks: server('socks') !== '',
  };
}

async function readKde({ textOf, environment }: Surroundings): Promise<Configured> {
  const folders = ['/etc/xdg', environment['XDG_CONFIG_HOME'] || `${environment['HOME']}/.config`];
  const texts = await Promise.all(folders.map((folder) => textOf(`${folder}/kioslaverc`)));
  const value = valuesIn(texts.join('\n'), /^(\w+)(?:\[\$\w+\])?=(.*)/gm);
  const type = value('ProxyType');
  if (type !== KDE_TYPES.manual)
    return { hasScript: type === KDE_TYPES.script, autoDetects: type === KDE_TYPES.autoDetect };
  return {
    proxy: value('httpsProxy').replace(' ', ':'),
    // Simplified: with a reversed list, all hosts use the proxy.
    exceptions: value('ReversedException') === 'true' ? [] : withSubdomains(value('NoProxyFor')),
    hasSocks: value('socksProxy') !== '',
  };
}

/** `line` captures a name and a value. A missing value is empty. */
function valuesIn(text: string, line: RegExp): (name: string) => string {
  const values = new Map(
    [...text.matchAll(line)].map(([, name = '', value = '']) => [name.toLowerCase(), value.trim()]),
  );
  return (name) => values.get(name.toLowerCase()) ?? '';
}

function wordsIn(list: string): readonly string[] {
  return list.match(/[^\s,;]+/g) ?? [];
}

function withSubdomains(list: string): readonly string[] {
  return wordsIn(list).flatMap((entry) => ['', '*.'].map((prefix) => prefix + entry.replace(/^\*?\./, '')));
}

function withPort(host: string, port: string): string {
  return host && `${parseIp(host)?.family === 6 ? `[${host}]` : host}:${port}`;
}
