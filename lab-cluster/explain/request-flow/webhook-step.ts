// The step for the webhooks that the API server called during one request.
import type { WebhookDetail } from '../../api/admissionregistration/webhook-detail.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { StepDraft } from './step-rule.ts';
import { messageOf, webhookActor } from './messages.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell, code, say, strong } from './wording.ts';
import { plainMessage } from '../../components/apiserver/status-messages.ts';

/** The step is about the call whose verdict comes first here. */
const VERDICTS: Readonly<Record<WebhookDetail['verdict'], string>> = {
  denied: 'denied the request',
  failed: 'gave no valid answer',
  patched: 'changed the object',
  ignored: 'gave no valid answer',
  allowed: 'allowed the request',
  converted: 'converted the object',
};

export function webhookStep(tree: SpanTree, serve: SpanRow): readonly StepDraft[] {
  const calls = tree.children(serve, 'webhook');
  const [main] = Object.keys(VERDICTS).flatMap((verdict) =>
    calls.filter(({ webhook }) => webhook?.verdict === verdict),
  );
  if (main?.webhook === undefined) return [];
  const { webhook, type, verdict, message, patch, where, pod, service, url } = main.webhook;
  const isFailed = verdict === 'denied' || verdict === 'failed';
  const place = where === 'computer' ? 'this computer' : pod ? `pod ${pod}` : service ? `Service ${service}` : url;
  const reason = brief(plainMessage({ message }));
  const result = patch
    ? cell('Patch', code(brief(patch)))
    : cell('Result', reason || verdict, isFailed || reason ? 'failed' : 'passed');
  const usual =
    calls.length > 1
      ? `The API server made ${calls.length} webhook calls.`
      : 'The API server calls webhooks before it stores anything.';
  return [
    {
      span: main.id,
      spans: calls.map(({ id }) => id),
      atUs: main.endUs,
      actors: [webhookActor(tree, main)],
      name: 'Webhook',
      sentence: say`The ${strong('webhook')} ${brief(webhook, 40)} ${VERDICTS[verdict]}.`,
      evidence: { cells: [cell('Type', type), cell('Called at', brief(place, 40)), result] },
      note: verdict === 'ignored' ? 'Its failurePolicy is Ignore, so the request proceeds.' : usual,
      messages: calls.map((call) => messageOf(tree, call)),
      objects: pod ? [`pods/${pod}`] : [],
      ...(isFailed && { isFailed }),
    },
  ];
}
