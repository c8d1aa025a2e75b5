// Splits a solution into its commands, and recognises those that change nothing. It knows only the shell that solutions
// use.

export interface ScriptCommand {
  /** Offsets in the script. */
  readonly start: number;
  readonly end: number;
  /** Without its here-document. */
  readonly line: string;
  readonly document?: { readonly start: number; readonly text: string; readonly isDiff: boolean };
}

const COMMAND = /(?:'[^']*'|"(?:\\[^]|[^"\\])*"|\\[^]|(?:\||&&) *\n|(?<!\S)#.*|[^\n])+/g;
const READING = new RegExp(
  '^(?:#|sleep|until|cd|cat|ls|grep|head|tail|echo|curl|wget|dig|nslookup|journalctl|diff|sort|wc|cut|awk|jq|base64|true|find|free|' +
    'kubectl (?:get|describe|logs|events|top|explain|wait|diff|version|kustomize|api-\\w+|auth|exec|rollout (?:status|history))|' +
    'helm (?:list|ls|get|show|search|history|status|template|repo (?:list|update))|systemctl (?:status|cat|is-\\w+)|kubelab why|' +
    'crictl (?:ps|pods|logs|inspect)|kubeadm (?:upgrade plan|certs check-expiration)|apt-cache|(?:docker|podman) (?:ps|images|logs))(?: |$)',
);

export function commandsOf(script: string): readonly ScriptCommand[] {
  const commands: ScriptCommand[] = [];
  const pattern = new RegExp(COMMAND);
  for (let match = pattern.exec(script); match !== null; match = pattern.exec(script)) {
    const [line] = match;
    if (/^\s*(?:#|$)/.test(line)) continue;
    const mark = /(?<!<)<<-? ?['"]?(\w+)/.exec(line)?.[1];
    const start = pattern.lastIndex + 1;
    const close = mark === undefined ? -1 : `${script}\n`.indexOf(`\n${mark}\n`, start - 1);
    if (close >= 0) pattern.lastIndex = close + `\n${mark}`.length;
    const document = { start, text: script.slice(start, close + 1), isDiff: mark === 'DIFF' };
    commands.push({ start: match.index, end: pattern.lastIndex, line, ...(close >= 0 && { document }) });
  }
  return commands;
}

export function isReadOnly({ line }: ScriptCommand): boolean {
  if (/(?<!2)> ?(?!\/dev\/null)[\w/~.$"]/.test(line)) return false;
  return line.split(/ (?:\|\|?|&&)\s+|; (?!do)/).every((part) => READING.test(withoutPlace(part)));
}

/** `kubectl create role`. It has no names, because those change with the seed. */
export function nameOf({ line }: ScriptCommand): string {
  const pattern =
    /^(?:kubectl (?:create|set|rollout|config) [\w-]+|(?:kubectl|helm|kubeadm|systemctl|docker|podman|apt-\w+) \w[\w-]*|[\w./-]+)/;
  return pattern.exec(withoutPlace(line))?.[0] ?? 'command';
}

function withoutPlace(line: string): string {
  return line.trim().replace(/^ssh \S+ ['"]?|\bsudo |(?<= )-n \S+ /g, '');
}
