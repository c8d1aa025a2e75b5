// Describes what a script of the examiner looks at, and how it failed, without showing the script.
import { isNoteOnOption } from '../../../base/text/commands/ignored-note.ts';
import { shownLines } from '../../course/misses/shown.ts';
import { namedKind } from '../../course/selection.ts';
import { linesOf } from './expected-text.ts';

/** For a script without `about`: a noun phrase from the file, pod, node or object that it names. */
export function subjectOf(script: string): string {
  const words = script.replace(/ (?:-n|--namespace)[ =]\S+(?=.* (?:exec|get|logs) )/g, '');
  const [pod, node] = [/\bexec ([a-z][\w./-]*)/, /\bssh (?:-\w )*([\w.-]+)/].map((pattern) => pattern.exec(words)?.[1]);
  const place = pod === undefined ? node : pod.includes('/') ? `a pod of ${pod}` : `the pod ${pod}`;
  if (/\b(?:curl|wget)\b/.test(words))
    return `the response to an HTTP request${place === undefined ? '' : ` from ${place}`}`;
  if (/\b(?:nslookup|dig|getent)\b/.test(words))
    return `the result of a DNS lookup${place === undefined ? '' : ` from ${place}`}`;
  const path = /[\s'"](\/(?!dev\/)[\w./-]+)/.exec(words)?.[1];
  if (path !== undefined) return place === undefined ? path : `${path} ${pod === undefined ? 'on' : 'in'} ${place}`;
  if (place !== undefined) return /\b(?:printenv|env|echo "?\$)/.test(words) ? `the environment of ${place}` : place;
  const [, verb, object] = /\bkubectl (get|logs) ([a-z][\w./-]*(?: [a-z][\w.-]*)?)/.exec(words) ?? [];
  if (object !== undefined) return verb === 'logs' ? `the log of ${object}` : `the ${object}`;
  return /\bhelm\b/.test(words) ? 'the Helm release' : 'the result of your work';
}

/** The pod or workload in which a script runs a command, or whose log it reads: `plural/namespace/name`. */
export function targetOf(script: string): string | undefined {
  const [, kind = 'pod', name] = /\b(?:exec|logs) (?:-n \S+ )?(?:(\w+)\/)?([a-z][\w.-]*)/.exec(script) ?? [];
  const plural = namedKind(kind)?.plural;
  return name && plural && `${plural}/${/ (?:-n|--namespace)[ =]([\w-]+)/.exec(script)?.[1] ?? 'default'}/${name}`;
}

/** The last error message, without the name of the program. */
export function errorOf(stderr: string): string | undefined {
  const last = linesOf(stderr).findLast(
    (line) => !isNoteOnOption(line) && !/^(?:command terminated with|Defaulted container|Warning:)/.test(line),
  );
  return last && `the error ${shownLines([last.replace(/^(?:Error from server[^:]*|[\w-]+): (?:\(\d+\) )?/, '')])}`;
}
