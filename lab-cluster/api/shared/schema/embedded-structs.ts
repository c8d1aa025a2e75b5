// The Go structs that other structs embed. JSON does not show them, but the errors of newer decoders do.
import type { FieldSchema } from './schema-types.ts';

/** Each pattern matches `Owner.field`. Outer structs come first. */
const EMBEDDED: Readonly<Record<string, RegExp>> = {
  DeviceConfiguration: /\bDevice(Allocation|Claim|Class)Configuration\.opaque$/,
  EphemeralContainerCommon: /\bEphemeralContainer\.(?!targetContainerName$)/,
  IngressRuleValue: /\bIngressRule\.http$/,
  LocalObjectReference: /\b(ConfigMap|Secret)(EnvSource|KeySelector|Projection|VolumeSource)\.name$/,
  PersistentVolumeSource:
    /\bPersistentVolumeSpec\.(?!accessModes|capacity|claimRef|mountOptions|nodeAffinity|persistentVolume|storageClassName|volume)/,
  ProbeHandler: /\bProbe\.(exec|grpc|httpGet|tcpSocket)$/,
  RuleWithOperations: /\bNamedRuleWithOperations\.(?!resourceNames$)/,
  Rule: /RuleWithOperations\.(apiGroups|apiVersions|resources|scope)$/,
  TypeMeta: /\bPersistentVolumeClaim\.(apiVersion|kind)$/,
  VolumeSource: /\bVolume\.(?!name$)/,
};

/** The embedded structs between a field and its owner. */
export function structsAround({ owner, name }: FieldSchema): readonly string[] {
  return Object.entries(EMBEDDED).flatMap(([struct, fields]) => (fields.test(`${owner}.${name}`) ? [struct] : []));
}

/** Turns the path in a decoder's error into the path in the object. */
export function withoutEmbeddedStructs(path: string): string {
  return path.replace(/(?<=\.)([A-Z]\w+)\./g, (step, name: string) => (Object.hasOwn(EMBEDDED, name) ? '' : step));
}
