// Asks the user before a download, and keeps the hosts that are always allowed.
import { choose } from '../notifications.ts';
import { vscode } from '../vscode.ts';

const ALLOWED_HOSTS = 'kubelab.downloads.allowedHosts';
const ONCE = 'Allow Once';
const ALWAYS = 'Always for This Host';
const SHOWN_CHARACTERS = 400;

/** The texts in a setting. It ignores the workspace's settings, which may come from a stranger. */
export function userSetting(name: string): readonly string[] {
  return [vscode.workspace.getConfiguration().inspect(name)?.globalValue].flat().filter((value) => typeof value === 'string');
}

export function allowedHosts(): readonly string[] {
  return userSetting(ALLOWED_HOSTS).map((name) => name.toLowerCase());
}

export async function setAllowedHosts(hosts: readonly string[]): Promise<void> {
  await vscode.workspace.getConfiguration().update(ALLOWED_HOSTS, hosts, true);
}

/** `answers`: those for this command so far, by host. So a loop asks only once. */
export async function hasConsent(url: URL, from: URL | undefined, answers: Map<string, boolean>): Promise<boolean> {
  if (allowedHosts().includes(url.host)) return true;
  const earlier = answers.get(url.host);
  if (earlier !== undefined) return earlier;
  const hidden = url.href.length - SHOWN_CHARACTERS;
  const detail = [
    hidden > 1 ? `${url.href.slice(0, SHOWN_CHARACTERS)}… (${hidden} more characters)` : url.href,
    `${from === undefined ? 'A command in the terminal asks for' : `The request for a file of ${from.host} leads to`} this address on the real internet. Your computer sends no passwords or cookies with it.`,
    `"${ONCE}" allows this host until the command ends.`,
  ].join('\n\n');
  const answer = await choose({ message: `Download from ${url.host}?`, detail }, ONCE, ALWAYS);
  if (answer === ALWAYS) await setAllowedHosts([...allowedHosts(), url.host]);
  else answers.set(url.host, answer === ONCE);
  return answer !== undefined;
}
