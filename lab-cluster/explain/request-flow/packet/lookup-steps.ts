// The step of a DNS lookup: the search domains, CoreDNS's answer, or the place where the query was lost.
import type { Service } from '../../../api/core/service/types.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/flow-types.ts';
import { isOutsideName } from '../../../components/network/dns-records.ts';
import { CLUSTER_DOMAIN } from '../../../components/network/dns.ts';
import { CLUSTER_DNS } from '../../../components/network/name-servers.ts';
import type { AskedName } from '../../../components/network/packet-walk-types.ts';
import { verdictText } from '../../../components/network/walk-words.ts';
import { subjectOf } from '../actors.ts';
import type { StepDraft } from '../step-rule.ts';
import { fullNameOf } from '../path/call-facts.ts';
import { cell, code, distinct, nameOf, say, shortNames, strong } from '../wording.ts';
import { at, CORE_DNS, type Journey, stepAt, traffic } from './journey.ts';
import { policyDrop } from './policy-steps.ts';
import { adviceSentence, safe } from '../../../base/text/repair-harm.ts';

const SUFFIX = `.svc.${CLUSTER_DOMAIN}`;

/** Undefined if the call had no look-up. */
export function lookupStep(journey: Journey): StepDraft | undefined {
  const { facts, sender } = journey;
  const { queries = [], asked = '' } = facts.lookup ?? {};
  const isKnown = ({ code: result, name }: AskedName): boolean => result === 'NOERROR' && name.endsWith(SUFFIX);
  const query =
    queries.find(({ answers, alias }) => answers.length > 0 || alias) ?? queries.find(isKnown) ?? queries[0];
  if (query === undefined) return undefined;
  const { name, answers, allowance, loss } = query;
  const isCluster = query.server.startsWith(`${CLUSTER_DNS}:`);
  const actor: Actor = isCluster ? CORE_DNS : { part: 'client', name: 'DNS server' };
  const server = { ...(journey.lookup ?? sender), actor };
  const question = traffic(sender, server, `look up ${name}`, 'look up');
  const step: Omit<StepDraft, 'sentence' | 'evidence'> = {
    ...stepAt(server),
    ...at(journey, 'lookup'),
    name: 'DNS',
    actors: [actor, sender.actor],
  };
  if (query.code === 'timeout') {
    const evidence = { cells: [cell('Name', code(name)), cell('DNS server', code(query.server))] };
    const blocked = loss?.type === 'policy' ? policyDrop(loss, 'DNS query', journey.call.lookup?.gate) : undefined;
    return {
      ...step,
      sentence: say`The ${strong('DNS query')} for ${asked} got no answer.${loss ? ` ${shortNames(verdictText(loss))}` : ''}`,
      evidence,
      note: blocked
        ? `Policies apply to DNS too. ${adviceSentence(safe('Allow UDP and TCP port 53 to CoreDNS'))}`
        : 'Without DNS, only IP addresses work.',
      ...blocked,
      messages: [{ ...question, to: blocked?.actors[0] ?? actor, isFailed: true }],
      isFailed: true,
    };
  }
  const services = isCluster ? facts.services : [];
  const { did, note } =
    answers.length > 0 || query.alias || isKnown(query) ? found(query, asked, services) : missing(query, asked);
  const isFailed = answers.length === 0;
  const misses = distinct(
    queries.filter((each) => each.answers.length === 0 && each.name !== name).map((each) => each.name),
  );
  const cells = [
    cell('Name', code(name)),
    isFailed
      ? cell('Answer', query.alias ? 'CNAME' : query.code, 'failed')
      : cell(answers.length > 1 ? 'Addresses' : 'Address', code(listed(answers, 3))),
    ...(misses.length > 0 ? [cell('Also tried', listed(misses, 3), 'skipped')] : []),
  ];
  const allowed = allowance ? ` NetworkPolicy ${nameOf(allowance.policy)} allowed the query.` : '';
  const reply = traffic(
    server,
    { ...server, actor: sender.actor },
    answers.length > 1 ? `${answers.length} records` : (answers[0] ?? query.code),
  );
  return {
    ...step,
    sentence: say`${subjectOf(actor)} ${did}.${allowed}`,
    evidence: { cells },
    note: isCluster ? note : undefined,
    messages: [question, { ...reply, kind: 'reply', ...(isFailed && { isFailed }) }],
    ...(isFailed && { isFailed }),
  };
}

interface Told {
  readonly did: string;
  readonly note: string;
}

function found({ name, answers, alias }: AskedName, asked: string, services: readonly Service[]): Told {
  const service = services.find((each) => `.${name}`.endsWith(`.${fullNameOf(each)}`));
  const title = `Service ${service?.metadata.name}`;
  const isOwnName = service !== undefined && fullNameOf(service) === name;
  if (alias && isOwnName) {
    const did = `answered that ${asked} is an alias of ${alias}, because ${title} has the type ExternalName${answers.length === 0 ? '. The answer has no address' : ''}`;
    return { did, note: 'Such a Service is only a CNAME record. It has no cluster IP and no rules.' };
  }
  if (service?.spec.clusterIP === 'None' && !name.startsWith('_')) {
    const pods =
      answers.length === 0
        ? 'no address'
        : `the address${answers.length > 1 ? 'es' : ''} of ${counted(answers.length, 'pod')}`;
    return isOwnName
      ? {
          did: `returned ${pods}, because ${title} is headless${answers.length === 0 ? ' and has no ready pod' : ''}`,
          note: 'A headless Service has no cluster IP. The client picks a pod itself.',
        }
      : {
          did: `resolved ${asked} to one pod, because the headless ${title} gives each pod a name`,
          note: 'The name leads straight to that pod, without kube-proxy’s rules.',
        };
  }
  if (answers.length === 0)
    return { did: `has no such record for ${asked}`, note: 'The name exists, but not with this type of record.' };
  const result = isOwnName && answers[0] === service.spec.clusterIP ? 'the Service’s cluster IP' : listed(answers, 2);
  const searched = name === asked ? '' : `The pod added the search domain ${name.slice(asked.length + 1)}.`;
  const note = isOutsideName(name)
    ? 'The Corefile says where names outside the cluster domain come from, usually an upstream server.'
    : 'CoreDNS only resolves the name. The request does not pass through it.';
  return { did: `resolved ${asked} to ${result}`, note: searched || note };
}

function missing({ name, code: result }: AskedName, asked: string): Told {
  const note =
    name === asked
      ? `A Service has the name SERVICE.NAMESPACE${SUFFIX}.`
      : `The pod’s first search domain is ${name.slice(asked.length + 1)}.`;
  return { did: `found no address for ${asked} (${result})`, note };
}
