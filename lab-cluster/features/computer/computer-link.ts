// How the user's computer reaches a cluster: its API server, its Services, its nodes, and the switches of its machines.
import { NEWEST_RELEASE, type Release } from '../../api/shared/releases/release.ts';
import { presentRelease } from '../../cluster/observe/versions.ts';
import type { ClusterLink, SessionLink, SessionReceiver } from '../../clients/kubectl/cluster-link.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { handshake } from '../../components/client/credentials/handshake.ts';
import type { Credentials } from '../../components/client/credentials/kubeconfig.ts';
import type { OpenCall } from '../../components/etcd-api/call-types.ts';
import type { RegistryChange } from '../../components/node/images/built/image-registry.ts';
import type { Action, Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { FaultInput } from '../../cluster/faults/board.ts';
import type { ControlPlaneChange } from '../../cluster/wiring/control-plane-changes.ts';
import type { WorkerChange } from '../../cluster/wiring/worker-changes.ts';
import { ADMIN } from '../../cluster/inputs/kubectl-process.ts';
import type { Login } from '../../cluster/inputs/logins.ts';
import type { AnyVisit, Visit } from '../../cluster/inputs/visits.ts';

/** Lets minikube and kind put a new cluster in the place of the running one. */
export interface ClusterOwner {
  /** Those of the running cluster. */
  readonly options: ClusterOptions;
  /** What needs the running cluster, so that it must stay. */
  readonly neededBy?: 'lesson' | 'exam' | 'link' | undefined;
  /**
   * Call it inside `waitFor`. Resolves with the name of the bookmark that leads back to the earlier cluster, if there
   * is one.
   */
  replace(options: ClusterOptions): Promise<string | undefined>;
}

export interface ComputerLink extends ClusterLink {
  readonly release: Release;
  /** Only for reading. Throws an error while no cluster runs. */
  readonly cluster: Cluster;
  visit(visit: AnyVisit, receiver: SessionReceiver): SessionLink;
  login(login: Login, receiver: SessionReceiver): SessionLink;
  readonly etcd: OpenCall;
  /** `done` gets an error if the cluster is replaced before the action has its result. */
  act<Result>(action: Action<Result>, done: (result: Result | Error) => void): void;
  /** Returns false if nothing changed. */
  applyFault(fault: FaultInput | ControlPlaneChange | WorkerChange | RegistryChange): boolean;
  /**
   * Runs work that needs promises, outside all events. `work` never rejects. Absent if the computer's owner cannot
   * wait.
   */
  readonly waitFor?: <Result>(work: () => Promise<Result>, done: (result: Result) => void) => void;
  /** Lets the cluster run while a program starts. Without it, programs start at once. */
  readonly passTime?: (us: number, done: () => void) => void;
  /** The Service that the real computer reaches at this port of 127.0.0.1. */
  serviceAt?(port: number): Visit | undefined;
  /** Absent if no program may replace the cluster, as in the scripts of a lesson. */
  readonly owner?: ClusterOwner | undefined;
}

/** `cluster` throws while none runs. The request then reports that. */
export function handshakeOfComputer(
  link: Pick<ComputerLink, 'cluster' | 'dateMs'>,
  credentials: Credentials,
): ReturnType<ClusterLink['handshake']> {
  const machines = machinesOf(link);
  return machines && handshake(machines.laptop, credentials, link.dateMs);
}

/** The computer's kubectl follows the API server. While no cluster runs, it is the newest. */
export function releaseOfComputer(link: Pick<ComputerLink, 'cluster'>): Release {
  try {
    return presentRelease(link.cluster.parts);
  } catch {
    return NEWEST_RELEASE;
  }
}

export function isUnknownImage({ parts }: Cluster, image: string): boolean {
  const found = parts.images.find(image);
  return found !== undefined && 'definition' in found && found.definition.isUnlisted === true;
}

/** False in lessons, exams and links, and in their scripts. */
export function isUsersCluster({ owner }: ComputerLink): boolean {
  return owner !== undefined && owner.neededBy === undefined;
}

/** A request without credentials is one of the administrator. */
export function withUser(request: ApiRequest): ApiRequest {
  return request.user !== undefined || request.headers?.['authorization'] !== undefined
    ? request
    : { ...request, user: ADMIN };
}

/** Undefined while no cluster runs. */
export function machinesOf(link: Pick<ComputerLink, 'cluster'>): Cluster['parts']['machines'] | undefined {
  try {
    return link.cluster.parts.machines;
  } catch {
    return undefined;
  }
}
