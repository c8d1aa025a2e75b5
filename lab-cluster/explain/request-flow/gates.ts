// Reads from the API server's record of a request what happened at each of the four gates.
import { counted, upperFirst } from '../../base/text/phrases.ts';
import type { EvidenceCell, Gate } from '../../pictures/flow-types.ts';
import type { ServeDetail, StepName } from '../../components/apiserver/serve-detail.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { requestVerb } from './messages.ts';
import { pluralOf, type SpanTree } from './span-tree.ts';
import { brief, cell, distinct } from './wording.ts';
import { kubeletRefused, requestRefused, reviewAnswered } from '../../components/apiserver/decisions.ts';
import { actWords, objectionWords } from '../../components/apiserver/admission/decisions.ts';
import { isAdministrator, permissionText } from '../../components/apiserver/authz/permission.ts';
import { plainMessage } from '../../components/apiserver/status-messages.ts';
import { isImmutable, recreationAdvice } from '../../base/text/immutable-field.ts';
import { refusalFact } from '../../components/apiserver/refusal-words.ts';
import { adviceSentence } from '../../base/text/repair-harm.ts';
import type { DeniedAccess } from './subjects/denied-access.ts';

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
const MAX_FACTS = 3;
const MARKS = { passed: 'passed', refused: 'failed', 'not reached': 'skipped' } as const;

export function statusText({ code }: SpanRow): string {
  return `${code} ${STATUS[code] ?? ''}`.trim();
}

/** Empty if the span is not the API server's. */
export function detailOf(tree: SpanTree, serve: SpanRow): Partial<ServeDetail> {
  return tree.source.detail(serve.id) ?? {};
}

/** Each clause as a sentence, with a space before it. */
export function furtherSentences(clauses: readonly (string | undefined)[]): string {
  return clauses.map((clause) => (clause ? ` ${upperFirst(clause)}.` : '')).join('');
}

/** The clause that says why a request was refused, and the server's message if that says more. */
export function refusalOf(
  tree: SpanTree,
  serve: SpanRow,
): { readonly fact?: string | undefined; readonly note?: string | undefined } {
  const refusal = tree.facts(serve, requestRefused);
  const kubelet = tree.facts(serve, kubeletRefused);
  if (kubelet)
    return { fact: `the kubelet${kubelet.node ? ` on ${kubelet.node}` : ''} answered: ${brief(kubelet.error, 140)}` };
  if (refusal === undefined) return { fact: tree.words(serve).decided };
  const hook = refusingWebhook(tree, serve);
  const fact = hook
    ? `the webhook ${hook.webhook} ${hook.verdict === 'denied' ? 'denied it' : 'failed'}`
    : refusalFact(refusal, detailOf(tree, serve));
  const message = plainMessage(refusal.status);
  if (fact === undefined || fact === message) return { fact: `it says: ${brief(message, 140).replace(/\.$/, '')}` };
  if (refusal.status.details?.causes?.some(isImmutable))
    return { fact, note: adviceSentence(recreationAdvice(pluralOf(serve.object))) };
  const near = denialOf(tree, serve)?.because;
  return { fact: near ? `${fact}. ${near}` : fact, note: serve.code === 401 ? undefined : brief(message, 140) };
}

/** Undefined unless the gate Authorize has refused the request with 403. */
export function denialOf(tree: SpanTree, serve: SpanRow): DeniedAccess | undefined {
  const { denied } = detailOf(tree, serve);
  return denied && serve.code === 403 ? tree.source.deniedAccess(denied, serve.startUs, 'request') : undefined;
}

/** What the gates decided about a request that passed, as clauses. Empty if they only did the usual. */
export function gateFacts(tree: SpanTree, serve: SpanRow): readonly string[] {
  const { permission, user = '', acts = [] } = detailOf(tree, serve);
  // Every user may ask for a review.
  const isUsual =
    permission === undefined || isAdministrator(permission) || tree.facts(serve, reviewAnswered) !== undefined;
  return [
    ...(isUsual ? [] : [permissionText(permission, user)]),
    ...distinct(acts.map((act) => actWords(act).fact)),
  ].slice(0, MAX_FACTS);
}

export function gatesOf(
  tree: SpanTree,
  serve: SpanRow,
): { readonly gates: readonly Gate[]; readonly cells: readonly EvidenceCell[] } {
  const detail = detailOf(tree, serve);
  const { user = '', refusal, objection, denied } = detail;
  const resultOf = (...steps: readonly StepName[]): Gate['result'] =>
    refusal && steps.includes(refusal.step)
      ? 'refused'
      : steps.some((step) => detail[step] !== undefined)
        ? 'passed'
        : 'not reached';
  const isAccepted = serve.code < 400;
  const who = tree.get(serve.cause)?.component === 'kubectl' ? 'You' : 'It';
  const wish =
    serve.verb === 'list'
      ? 'list them'
      : `${requestVerb(tree, serve).replace(' every', '')} it`.replace('the log of it', 'its log');
  const admission = objection && !isAccepted ? 'refused' : resultOf('mutating admission', 'validating admission');
  // An apply that creates the object is authorised a second time, during admission.
  const admit = denied ? 'not reached' : isAccepted && serve.verb.startsWith('delete') ? 'passed' : admission;
  const authorize = denied ? 'refused' : resultOf('authorise');
  // The server decodes the body before admission, and records no stage for that.
  const isMalformed =
    (serve.code === 400 || serve.code === 422) &&
    authorize === 'passed' &&
    admit !== 'refused' &&
    /^(?:create|update|patch)$/.test(serve.verb);
  const isFixed = tree.facts(serve, requestRefused)?.status.details?.causes?.some(isImmutable);
  const rows: readonly (readonly [Gate['name'], Gate['result'], passed: string, refused: string])[] = [
    [
      'authenticate',
      resultOf('authenticate'),
      brief(user.replace(/^system:serviceaccount:[^:]+:/, ''), 32),
      user === '' ? 'Unknown user' : 'May not impersonate',
    ],
    ['authorize', authorize, `${who} may ${wish}`, `${who} may not ${wish}`],
    ['admit', admit, admittedBy(detail), refusedBy(tree, serve)],
    [
      'validate',
      isMalformed ? 'refused' : resultOf('schema and validation'),
      admit === 'refused' ? 'Valid, checked earlier' : 'All fields valid',
      `A field is ${isFixed ? 'immutable' : serve.code === 403 ? 'forbidden' : 'invalid'}`,
    ],
  ];
  const unchecked =
    detail.authenticate === undefined ? 'Not recorded' : isAccepted ? 'Nothing to check' : 'Not checked';
  const skipped = rows.some(([, result]) => result === 'refused') ? 'Not reached' : unchecked;
  return {
    gates: rows.map(([name, result]) => ({ name, result })),
    cells: rows.map(([name, result, passed, refused]) =>
      cell(upperFirst(name), { passed, refused, 'not reached': skipped }[result], MARKS[result]),
    ),
  };
}

function admittedBy(detail: Partial<ServeDetail>): string {
  const [act] = detail.acts ?? [];
  if (act) return actWords(act).short;
  const hasPlugins = Boolean(detail['mutating admission'] || detail['validating admission']);
  const webhooks = distinct(Object.values(detail.webhooks ?? {}).flat()).length;
  if (webhooks > 0) return `${hasPlugins ? 'Plugins and ' : ''}${counted(webhooks, 'webhook')}`;
  return hasPlugins ? 'All plugins allow it' : 'No objection';
}

function refusedBy(tree: SpanTree, serve: SpanRow): string {
  const hook = refusingWebhook(tree, serve);
  if (hook) return hook.verdict === 'failed' ? 'A webhook failed' : 'A webhook refuses it';
  const { objection } = detailOf(tree, serve);
  return objection ? objectionWords(objection).short : 'A plugin refuses it';
}

function refusingWebhook(tree: SpanTree, serve: SpanRow): SpanRow['webhook'] {
  return tree.children(serve, 'webhook').find((call) => tree.outcome(call) === 'failed')?.webhook;
}
