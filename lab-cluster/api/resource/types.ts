// The objects of dynamic resource allocation (DRA). Models staging/src/k8s.io/api/resource/v1/types.go.
import type { NodeSelector } from '../core/pod/spec/affinity.ts';
import type { Condition, KubeObject, ObjectMeta } from '../shared/object/object.ts';
import type { ResourceList } from '../shared/quantities/resource-list.ts';

/** The most devices that one claim can have. */
export const MAX_RESULTS = 32;

export interface DeviceSelector {
  readonly cel?: { readonly expression: string };
}

export interface DeviceConfiguration {
  readonly source?: string;
  readonly requests?: readonly string[];
  readonly opaque?: { readonly driver: string; readonly parameters?: unknown };
}

export interface DeviceClass extends KubeObject {
  readonly spec: {
    readonly selectors?: readonly DeviceSelector[];
    readonly config?: readonly DeviceConfiguration[];
    readonly extendedResourceName?: string;
  };
}

export interface DeviceTaint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
  readonly timeAdded?: string;
}

export interface DeviceToleration {
  readonly key?: string;
  readonly operator?: string;
  readonly value?: string;
  readonly effect?: string;
  readonly tolerationSeconds?: number;
}

export interface DeviceId {
  readonly driver: string;
  readonly pool: string;
  readonly device: string;
  readonly shareID?: string;
}

export interface DeviceTaintRule extends KubeObject {
  readonly spec: { readonly deviceSelector?: Partial<DeviceId>; readonly taint: DeviceTaint };
  readonly status: { readonly conditions?: readonly Condition[] };
}

/** The nodes that can use a device. */
export interface NodeAccess {
  readonly nodeName?: string;
  readonly nodeSelector?: NodeSelector;
  readonly allNodes?: boolean;
}

export interface DeviceAttribute {
  readonly int?: number;
  readonly bool?: boolean;
  readonly string?: string;
  readonly version?: string;
}

export interface CapacityRange {
  readonly min?: string;
  readonly max?: string;
  readonly step?: string;
}

export interface DeviceCapacity {
  readonly value: string;
  readonly requestPolicy?: {
    readonly default?: string | null;
    readonly validValues?: readonly string[];
    readonly validRange?: CapacityRange;
  };
}

export type Counters = Readonly<Record<string, { readonly value: string }>>;

export interface BindingConditions {
  readonly bindingConditions?: readonly string[];
  readonly bindingFailureConditions?: readonly string[];
}

export interface Device extends NodeAccess, BindingConditions {
  readonly name: string;
  readonly attributes?: Readonly<Record<string, DeviceAttribute>>;
  readonly capacity?: Readonly<Record<string, DeviceCapacity>>;
  readonly consumesCounters?: readonly { readonly counterSet: string; readonly counters?: Counters }[];
  readonly taints?: readonly DeviceTaint[];
  readonly bindsToNode?: boolean;
  readonly allowMultipleAllocations?: boolean;
}

export interface ResourceSlice extends KubeObject {
  readonly spec: NodeAccess & {
    readonly driver: string;
    readonly pool: { readonly name: string; readonly generation: number; readonly resourceSliceCount: number };
    readonly devices?: readonly Device[] | null;
    readonly perDeviceNodeSelection?: boolean;
    readonly sharedCounters?: readonly { readonly name: string; readonly counters?: Counters }[];
  };
}

/** The field `exactly` of a request, or an entry of its `firstAvailable`. Only these entries have a name. */
export interface ExactRequest {
  readonly name?: string;
  readonly deviceClassName: string;
  readonly selectors?: readonly DeviceSelector[];
  readonly allocationMode?: string;
  readonly count?: number;
  readonly adminAccess?: boolean;
  readonly tolerations?: readonly DeviceToleration[];
  readonly capacity?: { readonly requests?: ResourceList };
}

export interface DeviceRequest {
  readonly name: string;
  readonly exactly?: ExactRequest;
  readonly firstAvailable?: readonly ExactRequest[];
}

export interface DeviceConstraint {
  readonly requests?: readonly string[];
  readonly matchAttribute?: string;
  readonly distinctAttribute?: string;
}

export interface ResourceClaimSpec {
  readonly devices: {
    readonly requests?: readonly DeviceRequest[] | null;
    readonly constraints?: readonly DeviceConstraint[];
    readonly config?: readonly DeviceConfiguration[];
  };
}

export interface AllocatedDevice extends DeviceId, BindingConditions {
  readonly request: string;
  readonly adminAccess?: boolean;
  readonly tolerations?: readonly DeviceToleration[];
  readonly consumedCapacity?: ResourceList;
}

/** A namespace needs this label for claims with `adminAccess`. */
export const ADMIN_ACCESS_LABEL = 'resource.kubernetes.io/admin-access';

export interface Allocation {
  readonly devices: { readonly results?: readonly AllocatedDevice[]; readonly config?: readonly DeviceConfiguration[] };
  readonly nodeSelector?: NodeSelector;
  readonly allocationTimestamp?: string;
}

export interface DeviceStatus extends DeviceId {
  readonly conditions?: readonly Condition[] | null;
  readonly data?: unknown;
  readonly networkData?: {
    readonly interfaceName?: string;
    readonly ips?: readonly string[];
    readonly hardwareAddress?: string;
  };
}

export interface ClaimConsumer {
  readonly apiGroup?: string;
  readonly resource: string;
  readonly name: string;
  readonly uid: string;
}

export interface ResourceClaim extends KubeObject {
  readonly spec: ResourceClaimSpec;
  readonly status: {
    readonly allocation?: Allocation;
    readonly reservedFor?: readonly ClaimConsumer[];
    readonly devices?: readonly DeviceStatus[];
  };
}

export interface ResourceClaimTemplate extends KubeObject {
  readonly spec: { readonly metadata?: Partial<ObjectMeta>; readonly spec: ResourceClaimSpec };
}

/** The ways to fulfil a request, the preferred one first. */
export function alternativesOf({ exactly, firstAvailable = [] }: DeviceRequest): readonly ExactRequest[] {
  return exactly === undefined ? firstAvailable : [exactly, ...firstAvailable];
}

export function allocatedDevices({ status }: Pick<ResourceClaim, 'status'>): readonly AllocatedDevice[] {
  return status.allocation?.devices.results ?? [];
}

export function deviceKey({ driver, pool, device }: DeviceId): string {
  return `${driver}/${pool}/${device}`;
}

/** Tells the shares of one device apart. */
export function shareKey(id: DeviceId): string {
  return id.shareID === undefined ? deviceKey(id) : `${deviceKey(id)}/${id.shareID}`;
}
