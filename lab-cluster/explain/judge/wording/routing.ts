// The sentences and repairs for Ingresses, Gateways and their routes.
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCausesOf, wordsOf } from '../diagnosis.ts';
import type { Finding } from '../question.ts';
import { type State, STATES } from './shared.ts';

const CHECK_CONTROLLER = 'Check that the controller pod is running, and read its log';

/** By the reason of a condition, as the Gateway API defines it. */
const ADVICE: Readonly<Record<string, string>> = {
  InvalidCertificateRef: 'Create the Secret with kubectl create secret tls, or correct tls.certificateRefs',
  RefNotPermitted: 'Create a ReferenceGrant in the namespace of the object that it refers to',
  InvalidRouteKinds: 'Correct allowedRoutes.kinds',
  InvalidParameters: 'Create the object, or correct parametersRef',
  UnsupportedAddress: 'Remove spec.addresses',
  UnsupportedProtocol: 'Change the protocol of the listener',
  PortUnavailable: 'Give the listener another port',
  NoMatchingParent: 'Correct sectionName or port in spec.parentRefs',
  NotAllowedByListeners: 'Allow the namespace in allowedRoutes of the listener, or move the route',
  NoMatchingListenerHostname: 'Use a host name that the listener covers',
  BackendNotFound: 'Correct the name and port in backendRefs. Use the Service port, not the container port',
  Pending: CHECK_CONTROLLER,
  NoResources: CHECK_CONTROLLER,
};

export const routingCauses = defineCausesOf(STATES.routesNone, {
  /** The controller's own words, about the object or about one of its listeners. */
  conditionFalse: ({ effect, fault, listener }: { effect: State; fault: Condition; listener?: string }) => ({
    state: STATES[effect],
    because: listener === undefined ? clauseOf(fault) : `its listener ${listener} is invalid: ${clauseOf(fault)}`,
    next: safe(ADVICE[fault.reason ?? ''] ?? ''),
  }),
  unseen: ({ controllerName }: { controllerName: string }) => ({
    state: 'is not in effect',
    because: `the controller ${controllerName} has not seen its newest version`,
    next: safe(CHECK_CONTROLLER),
  }),
  classUnclaimed: ({ controllerName }: { controllerName: string }) => ({
    state: STATES.notAccepted,
    because: `no controller named ${controllerName} has accepted it`,
    next: safe('Install that controller, or create a class with the controllerName of an installed one'),
  }),
  proxyFails: ({ found, part }: { found: Finding; part: KubeObject }) => ({
    ...wordsOf(found),
    state: STATES.routesNone,
    because: `the ${part.kind} ${part.metadata.name} of its proxy ${wordsOf(found).state}: ${wordsOf(found).because}`,
  }),
  noParent: () => ({
    state: STATES.receivesNone,
    because: 'it names no Gateway',
    next: safe('Name a Gateway in spec.parentRefs'),
  }),
  oneParentFails: ({ found, name }: { found: Finding; name: string }) => ({
    ...wordsOf(found),
    state: `${STATES.receivesNone} from ${name}`,
  }),
  otherParentKind: ({ name }: { name: string }) => ({
    state: STATES.receivesNone,
    because: `its parent ${name} is not a Gateway, and only Gateways are simulated`,
  }),
  controllerDown: ({
    controller: { kind, metadata },
    found,
  }: {
    controller: KubeObject;
    found: Finding | undefined;
  }) => ({
    because: `its controller, ${kind} ${metadata.name}, has no ready pod${found ? `: ${wordsOf(found).because}` : ''}`,
    next: inCluster('', `kubelab why ${kind.toLowerCase()}/${metadata.name} -n ${metadata.namespace}`),
  }),
  /** A controller keeps the routes that it has read, until it restarts. */
  controllerDenied: ({
    controller: { kind, metadata },
    found,
    wasServed,
  }: {
    controller: KubeObject;
    found: Finding;
    wasServed: boolean;
  }) => ({
    ...wordsOf(found),
    state: wasServed ? 'has old routes or none' : STATES.routesNone,
    because: `its controller, ${kind} ${metadata.name}, lacks a permission: ${wordsOf(found).because}`,
  }),
  noAddress: ({ ingressClassName }: { ingressClassName: string | undefined }) => ({
    state: 'has no address',
    because: 'no ingress controller has reported one yet',
    next: safe(`${ingressClassName === undefined ? 'Set spec.ingressClassName. ' : ''}${CHECK_CONTROLLER}`),
  }),
});

/** The message of a condition as a clause. */
function clauseOf({ message, reason = '' }: Condition): string {
  return `${(message ?? '').replace(/^(?:No|The|An|These|Filters|Addresses|Backend|Certificate)\b/, (word) => word.toLowerCase())} (${reason})`;
}
