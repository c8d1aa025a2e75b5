// Says in a sentence which component acted in a step, what it did, and why.
import { isMemberStep } from './etcd.ts';
import { isUser, rejection, withoutDefault } from './facts.ts';
import { controllerTitle, placeOf } from './places.ts';
import { shortReason } from './pods.ts';
import type { RequestStep } from './request-steps.ts';
import { unfitText } from './unfit-reasons.ts';
import { nameOf, sentence } from './format.ts';

/** The name of the actor is between two asterisks. */
export function stepText(step: RequestStep): string {
  return `**${actorOf(step)}**${actionText(step)}`;
}

export function actorOf({ span: main }: RequestStep): string {
  if (isMemberStep(main)) {
    return main.component;
  }
  // These share the place of the cloud controller manager, but are no part of it.
  if (main.component.startsWith('csi-') || main.component === 'cluster-autoscaler') {
    return main.component === 'csi-controller' ? 'Storage driver' : controllerTitle(main.component);
  }
  return isUser(main) ? 'You' : main.kind === 'packet' ? withoutDefault(main.component) : placeOf(main.component).title;
}

/** Follows the actor. If the step does not say what it did, the text is its decision, or its request. */
export function actionText({ span: main, verb, object }: RequestStep): string {
  if (main.did !== '') {
    return ` ${sentence(withoutDefault(shortUnfit(shortRejection(main.did))))}`;
  }
  if (main.kind === 'serve' && main.verb === 'list' && main.code < 400) {
    return ` answered a request for the list of ${main.object.split('/')[0]}.`;
  }
  if (main.kind === 'serve' && /^\w+reviews(?:\/|$)/.test(main.object) && main.code < 400) {
    return ' answered a question about a user or a permission, and stored nothing.';
  }
  const other = main.decided || main.wrote || main.saw;
  return other === '' ? ` ${requestText(main, verb, object)}.` : `: ${sentence(withoutDefault(other))}`;
}

/** For reads and sessions, whose spans say nothing until they end. */
function requestText({ kind, object: target }: RequestStep['span'], verb: string, object: string): string {
  if (/^(?:get|list|watch)$/.test(verb)) {
    return `${kind === 'serve' ? 'answered a request' : 'asked the API server'} for ${target.split('/')[0]}`;
  }
  if (verb === 'exec') {
    return target.startsWith('nodes/') ? `logged in to ${nameOf(target)}` : 'started a command in a container';
  }
  // A member of etcd is no kind.
  const action = `${verb} ${/^etcd(?:-\d+)?$/.test(target) ? target : object}`.trim();
  if (kind === 'serve') return `got a request to ${action}`;
  return kind === 'request' || kind === 'input' ? `sent a request to ${action}` : `began to ${action}`;
}

/** Shortens the reason in `rejected the request: REASON`, as for a problem. */
function shortRejection(did: string): string {
  const [, start = '', reason = ''] = /^(rejected the request: )(.*)$/.exec(did) ?? [];
  return start === '' ? did : `${start}${rejection(reason)}`;
}

/** Says why the scheduler found no node in the words of the problem. The facts have the scheduler's own message. */
function shortUnfit(did: string): string {
  const [, start = '', reason = ''] = /^(found no node for \S+ )(0\/\d+ nodes are available: .*)$/.exec(did) ?? [];
  return start === '' ? did : `${start}${unfitText(shortReason(reason))}`;
}
