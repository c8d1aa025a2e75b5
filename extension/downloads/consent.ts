// Asks the user before a download, and keeps the hosts that are always allowed or trusted.
import { hostOf, isUnsafeInBrowser } from '../../lab-cluster/host/downloads/addresses.ts';
import { choose } from '../notifications.ts';
import { vscode } from '../vscode.ts';

export const PRIVATE_ADDRESSES = 'kubelab.downloads.privateAddresses';
export const ALLOWED_HOSTS = 'kubelab.downloads.allowedHosts';
const DECLINE = "Don't Allow";
const ONCE = 'Allow Once';
const ALWAYS = 'Always for This Host';
const TRUST = 'Trust and Download';
const SAVED_FILE = 'Use a Saved File…';
const MISSED_PROXY =
  'On a company network or VPN, Kubelab may not find your proxy, and then connects directly. The setting http.proxy prevents that.';
const SHOWN_CHARACTERS = 400;

/** The texts in a setting. It ignores the workspace's settings, which may come from a stranger. */
export function userSetting(name: string): readonly string[] {
  return [vscode.workspace.getConfiguration().inspect(name)?.globalValue]
    .flat()
    .filter((value) => typeof value === 'string');
}

export async function setUserSetting(name: string, values: readonly string[]): Promise<void> {
  await vscode.workspace.getConfiguration().update(name, values, true);
}

interface Place {
  /** True in all browsers. */
  readonly hidesAddresses: boolean;
  /** In the web app's dialogs, Enter presses Cancel. In VS Code's, it presses the first other button. */
  readonly isWebApp: boolean;
}

/** The answers for one command, so that a loop asks only once for each host. */
export class Consent {
  readonly #place: Place;
  readonly #answers = new Map<string, string>();

  constructor(place: Place) {
    this.#place = place;
  }

  /**
   * It is also true if the user prefers a saved file. The rules then stop the request, and the failure asks for that
   * file.
   */
  async mayContinue(url: URL, from: URL | undefined): Promise<boolean> {
    const needsTrust = this.#place.hidesAddresses && isUnsafeInBrowser(hostOf(url), userSetting(PRIVATE_ADDRESSES));
    if (!needsTrust && userSetting(ALLOWED_HOSTS).some((name) => name.toLowerCase() === url.host)) return true;
    let answer = this.#answers.get(url.host);
    if (answer === undefined) {
      answer = await (needsTrust ? this.#askForTrust(url, from) : this.#askToAllow(url, from));
      if (answer !== ALWAYS) this.#answers.set(url.host, answer);
    }
    return answer === SAVED_FILE ? needsTrust : answer !== DECLINE;
  }

  async #askToAllow(url: URL, from: URL | undefined): Promise<string> {
    const answer = await this.#ask(url, from, `"${ONCE}" allows this host until the command ends.`, [ONCE, ALWAYS]);
    if (answer === ALWAYS) await setUserSetting(ALLOWED_HOSTS, [...userSetting(ALLOWED_HOSTS), url.host]);
    return answer;
  }

  async #askForTrust(url: URL, from: URL | undefined): Promise<string> {
    const reason = `A browser cannot check where this host is. Its owner could send the request to a device in your own network, such as your router. "${TRUST}" accepts that risk, and adds the host to the setting ${PRIVATE_ADDRESSES}. You can also save the file yourself.`;
    const answer = await this.#ask(url, from, reason, [SAVED_FILE, TRUST]);
    if (answer === TRUST) await setUserSetting(PRIVATE_ADDRESSES, [...userSetting(PRIVATE_ADDRESSES), hostOf(url)]);
    return answer;
  }

  /** The dialog takes the keyboard from a user who may be typing ahead, so its default button must decline. */
  async #ask(url: URL, from: URL | undefined, explanation: string, buttons: readonly string[]): Promise<string> {
    const hidden = url.href.length - SHOWN_CHARACTERS;
    const detail = [
      hidden > 1 ? `${url.href.slice(0, SHOWN_CHARACTERS)}… (${hidden} more characters)` : url.href,
      `${from === undefined ? 'A command in the terminal wants to download from' : `The request for a file of ${from.host} leads to`} this address on the real internet. Your computer sends no passwords or cookies with it.`,
      explanation,
      ...(this.#place.hidesAddresses || userSetting('http.proxy')[0] ? [] : [MISSED_PROXY]),
    ].join('\n\n');
    const all = this.#place.isWebApp ? buttons : [DECLINE, ...buttons];
    return (await choose({ message: `Download from ${url.host}?`, detail }, ...all)) ?? DECLINE;
  }
}
