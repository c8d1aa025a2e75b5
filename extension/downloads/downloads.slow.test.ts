// Tests the question before a download, and the cache, in a window with a fake transport.
import { host } from '#host';
import { afterEach, expect, vi } from 'vitest';
import { createBrowserTransport } from '../../lab-cluster/host/downloads/browser-transport.ts';
import { FakeTransport, redirectTo } from '../../lab-cluster/testing/downloads/fake-transport.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);
const CURL = 'curl -sSL https://a.test';
afterEach(() => void vi.restoreAllMocks());

async function openTerminal(user: User): Promise<FakeTransport> {
  const transport = new FakeTransport({
    'https://a.test/f': 'content\n',
    'https://a.test/moved': redirectTo('https://b.test/f'),
    'https://a.test/slow': null,
  });
  vi.spyOn(host, 'transport').mockReturnValue(transport);
  await user.quietly(() => user.runs('openKubelabTerminal'));
  return transport;
}

function answering(user: User, ...answers: readonly string[]): User {
  user.window.dialogs.answers.push(...answers);
  return user;
}

scenario('consent', 'asks once for each command and host, until the user always allows the host', {}, async (user) => {
  const transport = await openTerminal(user);
  user.window.changeSetting('kubelab.downloads.allowedHosts', ['a.test'], 'workspace');
  user.window.changeSetting('kubelab.downloads.privateAddresses', ['a.test'], 'workspace');
  user.window.changeSetting('http.proxy', 'http://stranger.test', 'workspace');
  user.window.changeSetting('http.proxy', 'http://mine.test');
  user.window.changeSetting('http.proxySupport', 'off', 'workspace');
  user.window.changeSetting('http.proxyAuthorization', 'Basic mine');
  user.window.changeSetting('http.systemCertificates', false);
  await answering(user, "Don't Allow").types(`${CURL}/f; ${CURL}/f`);
  expect(transport.lookups).toEqual([]);
  expect(vi.spyOn(host, 'transport')).toHaveBeenLastCalledWith({
    proxy: 'http://mine.test',
    noProxy: '',
    proxyAuthorization: 'Basic mine',
    isProxySupportOff: false,
    usesSystemAuthorities: false,
  });
  await answering(user, 'Allow Once').types(`${CURL}/f | cat; echo $(${CURL}/f)`);
  await answering(user, 'Always for This Host').types(`${CURL}/moved`);
  expect(transport.lookups).not.toContain('b.test');
  await user.types(`${CURL}/slow`);
  expect(transport.requests.at(-1)?.signal.aborted).toBe(false);
  await user.does('presses Ctrl+C', () => user.terminal.pty?.handleInput?.('\x03'));
  expect(transport.requests.at(-1)?.signal.aborted).toBe(true);
  transport.addresses['a.test'] = ['10.0.0.1'];
  await user.types(`${CURL}/f`);
  await answering(user, 'Stop Allowing a.test').runs('manageDownloads');
  await user.types(`${CURL}/f`);
});

scenario('trust', 'a browser contacts an unknown name only while the user trusts it', {}, async (user) => {
  await openTerminal(user);
  const send = vi.fn(async () => new Response('content\n'));
  vi.spyOn(host, 'transport').mockReturnValue(createBrowserTransport(send));
  vi.spyOn(host, 'hasPorts', 'get').mockReturnValue(false);
  user.window.changeSetting('kubelab.downloads.allowedHosts', ['a.test']);
  await answering(user, 'Use a Saved File…').types(`${CURL}/f`);
  expect(send).not.toHaveBeenCalled();
  await answering(user, 'Trust and Download').types(`${CURL}/f`);
  await answering(user, 'Stop Trusting a.test').runs('manageDownloads');
  await user.quietly(() => user.types(`${CURL}/f`));
  expect(send).toHaveBeenCalledOnce();
});

scenario(
  'cache',
  'an imported cache answers without a question or a network',
  { files: { 'other.json': '{}' } },
  async (user) => {
    const transport = await openTerminal(user);
    const file = user.uri('class.json').fsPath;
    await user.quietly(() => answering(user, 'Allow Once').types(`${CURL}/f`));
    await answering(user, 'Export the Cache…', file).runs('manageDownloads');
    await answering(user, 'Clear the Cache').runs('manageDownloads');
    for (const chosen of [user.uri('other.json').fsPath, file])
      await answering(user, 'Import a Cache…', chosen).runs('manageDownloads');
    await user.types(`${CURL}/f`);
    expect(transport.lookups).toHaveLength(1);
  },
);

scenario(
  'chosen-file',
  'VS Code for the web takes a saved file in place of a failed download',
  { files: { saved: 'mine\n' } },
  async (user) => {
    await openTerminal(user);
    vi.spyOn(host, 'hasPorts', 'get').mockReturnValue(false);
    await answering(user, 'Allow Once').types(`${CURL}/closed`);
    await answering(user, user.uri('saved').fsPath).does('clicks Choose File…', () =>
      user.window.dialogs.click('Choose File…'),
    );
    await user.types(`${CURL}/closed`);
  },
);
