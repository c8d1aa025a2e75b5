// A program in the user's SSH session writes to the API server. Only the server records such a request.
import { actorName, actorOf, clientOf } from '../actors.ts';
import { defineStepRule, writtenObjects } from '../step-rule.ts';
import { gatesOf, statusText, furtherSentences, gateFacts, refusalOf } from '../gates.ts';
import { messageOf, requestVerb } from '../messages.ts';
import { isRead } from '../span-tree.ts';
import { kindOf, say, strong, titleOfAll } from '../wording.ts';

export const nodeRequest = defineStepRule({
  find(span, tree) {
    if (span.kind !== 'serve') return undefined;
    if (isRead(span) || tree.get(span.cause)?.component !== 'sshd') return [];
    const client = actorName(clientOf(tree, span));
    const writes = tree.writes(span);
    // Installers such as kubeadm expect some refusals, and go on.
    if (span.code >= 400)
      return client === 'kubectl' ? [{ span, topic: `${span.code} ${refusalOf(tree, span).fact}`, writes }] : [];
    return writes.length > 0
      ? [
          {
            span,
            topic: `${client} ${requestVerb(tree, span)} ${client === 'kubectl' ? gateFacts(tree, span).join() : ''}`,
            writes,
          },
        ]
      : [];
  },
  describe(acts, tree) {
    const { catalog } = tree.source;
    const [{ span, writes }] = acts;
    const client = clientOf(tree, span);
    const sender = `${actorName(client)} on ${(tree.get(span.cause) ?? span).host}`;
    const isFailed = span.code >= 400;
    const verb = requestVerb(tree, span);
    const wish = `${verb} ${isFailed ? kindOf(span.object, catalog) : titleOfAll(writtenObjects(acts), catalog)}`;
    const { gates, cells } = gatesOf(tree, span);
    const { fact, note } = isFailed ? refusalOf(tree, span) : { fact: undefined, note: 'etcd stored the change.' };
    const facts = isFailed || client.name !== undefined ? [fact] : gateFacts(tree, span);
    const revision = writes.at(-1)?.commit.revision;
    return {
      actors: [actorOf(tree, span), client],
      sentence: say`The ${strong('API server')} ${isFailed ? `answered ${sender} with ${statusText(span)}` : `let ${sender} ${wish}`}.${furtherSentences(facts)}`,
      evidence: { cells },
      gates,
      note,
      messages: [{ ...messageOf(tree, span, wish, verb), from: client, ...(revision && { revision }) }],
      ...(isFailed && { isFailed }),
    };
  },
});
