// Reads from the API server's record of a request what happened at each of the four gates.
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import type { EvidenceCell, Gate } from '../../../clients/drawing/flow-types.ts';
import type { ServeDetail } from '../../../components/apiserver/serve-detail.ts';
import type { SpanRow } from '../picture-types.ts';
import { requestVerb } from './messages.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell, distinct } from './wording.ts';

const STATUS: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  409: 'Conflict',
  422: 'Invalid',
  429: 'Too Many Requests',
  500: 'Internal Error',
  503: 'Unavailable',
  504: 'Timeout',
};
const POLICY_CHANGE = /policy (\S+) changed ([^,]+)/g;
const MARKS = { passed: 'passed', refused: 'failed', 'not reached': 'skipped' } as const;

export function statusText({ code }: SpanRow): string {
  return `${code} ${STATUS[code] ?? ''}`.trim();
}

/** The server's message, without the name of the object. */
export function refusalText({ decided, code }: SpanRow): string {
  if (code === 401) return 'The API server does not accept this token or certificate.';
  const message = decided
    .replace(/^(?:Refused|Rejected): (?:Internal error occurred: )?/, '')
    .replace(/^[\w.]+ (?:"[^"]*" )?is (?:invalid|forbidden): /, '')
    .replace(/^(policy '[^']*') with binding '[^']*' denied request: (?:expression '.*' resulted in error: )?/s, '$1: ')
    .replace(/failed to call webhook: (?:Post "[^"]*": )?| in API group "[^"]*"/, '');
  return brief(message.replace(/ \((?:pod or )?containers? [^)]*\)/g, ''), 140);
}

export function gatesOf(tree: SpanTree, serve: SpanRow): { readonly gates: readonly Gate[]; readonly cells: readonly EvidenceCell[] } {
  const detail = (tree.source.detail(serve.id) ?? {}) as Partial<ServeDetail>;
  const { user = '', authenticate = '', authorise = '', 'schema and validation': validation = '' } = detail;
  const admission = [detail['mutating admission'] ?? '', detail['validating admission'] ?? ''];
  const isAccepted = serve.code < 400;
  const who = tree.get(serve.cause)?.component === 'kubectl' ? 'You' : 'It';
  const verb = requestVerb(tree, serve).replace(' every', '');
  // The server decodes the body before admission, and records no stage for that.
  const isMalformed = (serve.code === 400 || serve.code === 422) && resultOf([authorise]) === 'passed' && resultOf(admission) !== 'refused';
  const admit = isAccepted && serve.verb.startsWith('delete') ? 'passed' : resultOf(admission);
  const rows: readonly (readonly [Gate['name'], Gate['result'], passed: string, refused: string])[] = [
    ['authenticate', resultOf([authenticate]), brief(user.replace(/^system:serviceaccount:[^:]+:/, ''), 32), 'Unknown user'],
    ['authorize', resultOf([authorise]), `${who} may ${verb} it`, `${who} may not ${verb} it`],
    ['admit', admit, admittedBy(admission, tree.children(serve, 'webhook')), refusedBy(serve.decided)],
    [
      'validate',
      isMalformed ? 'refused' : resultOf([validation]),
      admit === 'refused' ? 'Valid, checked earlier' : 'All fields valid',
      'A field is invalid',
    ],
  ];
  const skipped = rows.some(([, result]) => result === 'refused')
    ? 'Not reached'
    : authenticate === ''
      ? 'Not recorded'
      : isAccepted
        ? 'Nothing to check'
        : 'Not checked';
  return {
    gates: rows.map(([name, result]) => ({ name, result })),
    cells: rows.map(([name, result, passed, refused]) =>
      cell(upperFirst(name), { passed, refused, 'not reached': skipped }[result], MARKS[result]),
    ),
  };
}

/** What mutating policies did to the object. Undefined if they did nothing. */
export function policyNote(tree: SpanTree, serve: SpanRow): string | undefined {
  const text = (tree.source.detail(serve.id) as Partial<ServeDetail> | undefined)?.['mutating admission'] ?? '';
  const changes = [...text.matchAll(POLICY_CHANGE)];
  const [, failed] = /policy (\S+) failed and was ignored/.exec(text) ?? [];
  if (changes.length === 0)
    return failed && `The policy ${brief(failed, 40)} failed. Its failurePolicy is Ignore, so the request proceeds.`;
  const [names = [], fields = []] = [1, 2].map((part) => distinct(changes.map((change) => change[part] ?? '')));
  const subject = names.length === 1 ? `The MutatingAdmissionPolicy ${brief(names.join(), 40)}` : `${names.length} mutating policies`;
  return `${subject} changed ${brief(fields.join(', '), 70)}.`;
}

function resultOf(stages: readonly string[]): Gate['result'] {
  return stages.some((text) => text.startsWith('refused: ')) ? 'refused' : stages.join('') === '' ? 'not reached' : 'passed';
}

function admittedBy(stages: readonly string[], calls: readonly SpanRow[]): string {
  if (stages.some((text) => text.search(POLICY_CHANGE) >= 0)) return 'A policy changes it';
  const plugins = distinct(stages.flatMap((text) => text.split(', '))).filter((name) => /^[A-Z]\w+$/.test(name)).length;
  const webhooks = distinct(calls.flatMap(({ webhook }) => (webhook && webhook.type !== 'conversion' ? [webhook.webhook] : []))).length;
  if (webhooks > 0) return `${plugins > 0 ? `${counted(plugins, 'plugin')}, ` : ''}${counted(webhooks, 'webhook')}`;
  return plugins === 0 ? 'No objection' : 'All plugins allow it';
}

function refusedBy(message: string): string {
  if (message.includes('failed calling webhook')) return 'A webhook failed';
  if (/\bpolicy ['"].* denied request: /.test(message)) return 'A policy failed';
  const [name = 'plugin'] = /\b(?:webhook(?= ")|quota(?=:)|PodSecurity)/.exec(message) ?? [];
  return `${name === 'PodSecurity' ? name : `A ${name}`} refuses it`;
}
