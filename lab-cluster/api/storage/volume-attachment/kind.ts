// VolumeAttachment: asks a driver to attach a volume to a node, and shows whether it is attached.
// Models pkg/apis/storage/validation/validation.go.
import type { PersistentVolumeSpec } from '../../core/persistent-volume/types.ts';
import { validateVolumeSpec } from '../../core/persistent-volume/validate.ts';
import { validateDriverName } from '../../core/pod/validate/volume-sources.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, booleanColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid, required, tooLong } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { dns1123Subdomain } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import { keepMetadata, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, follow, IMMUTABLE } from '../../shared/validation/common-rules.ts';

export interface VolumeError {
  readonly time?: string;
  readonly message?: string;
  readonly errorCode?: number;
}

export interface VolumeAttachmentStatus {
  readonly attached: boolean;
  readonly attachmentMetadata?: Readonly<Record<string, string>>;
  readonly attachError?: VolumeError;
  readonly detachError?: VolumeError;
}

export interface VolumeAttachment extends KubeObject {
  readonly apiVersion: 'storage.k8s.io/v1';
  readonly kind: 'VolumeAttachment';
  readonly spec: {
    readonly attacher: string;
    readonly nodeName: string;
    readonly source: { readonly persistentVolumeName?: string; readonly inlineVolumeSpec?: PersistentVolumeSpec };
  };
  readonly status: VolumeAttachmentStatus;
}

export const volumeAttachments: Kind<VolumeAttachment> = defineKind<VolumeAttachment>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttachment',
  plural: 'volumeattachments',
  singular: 'volumeattachment',
  shortNames: [],
  categories: [],
  namespaced: false,
  unconditionalUpdate: false,
  showsDeleted: true,
  subresources: ['status'],
  setDefaults: (attachment) => {
    attachment.spec ??= { attacher: '', nodeName: '', source: {} };
    attachment.status ??= { attached: false };
  },
  prepareForCreate: (attachment) => {
    writable(attachment).status = { attached: false };
  },
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: (next, previous, _now, release) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
    if (release.has('MutableCSINodeAllocatableCount')) return;
    for (const error of ['attachError', 'detachError'])
      dropUnlessStored(next, previous, ['status', error, 'errorCode']);
  },
  validate: validateAttachment,
  validateUpdate: validateAttachmentUpdate,
  columns: [
    nameColumn,
    {
      ...column('Attacher', 'The driver that attaches the volume.', ({ spec }: VolumeAttachment) => spec.attacher),
      format: 'name',
    },
    column('PV', 'The volume.', ({ spec }) => spec.source?.persistentVolumeName ?? ''),
    column('Node', 'The node for the volume.', ({ spec }) => spec.nodeName),
    booleanColumn('Attached', 'Whether the volume is attached.', ({ status }) => status.attached ?? false),
    ageColumn,
  ],
});

const MAX_ATTACHMENT_METADATA_BYTES = 256 * 1024;
const MAX_MESSAGE_BYTES = 1024;

function validateAttachment(attachment: VolumeAttachment, release: Release): readonly FieldError[] {
  const errors: Errors = [];
  validateAttachmentOfAnyVersion(errors, attachment, release);
  // The rules of storage.k8s.io/v1, in addition to those of all versions.
  const { attacher = '', source } = attachment.spec;
  if (!release.has('DeclarativeWording')) validateDriverName(errors, 'spec.attacher', attacher);
  const name = source?.persistentVolumeName;
  if (name !== undefined) follow(errors, 'spec.source.persistentVolumeName', name, dns1123Subdomain);
  return errors;
}

function validateAttachmentOfAnyVersion(errors: Errors, { spec, status }: VolumeAttachment, release: Release): void {
  const { attacher = '', nodeName = '', source = {} } = spec;
  if (release.has('DeclarativeWording')) validateDriverName(errors, 'spec.attacher', attacher);
  else if (attacher === '') errors.push(required('spec.attacher'));
  validateAttachmentSource(errors, 'spec.source', source);
  follow(errors, 'spec.nodeName', nodeName, dns1123Subdomain);
  validateAttachmentState(errors, status, release);
}

function validateAttachmentSource(errors: Errors, at: string, source: VolumeAttachment['spec']['source']): void {
  const { inlineVolumeSpec: inline, persistentVolumeName: name } = source;
  const rule = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
  if (inline === undefined && name === undefined) errors.push(required(at, rule));
  else if (inline !== undefined && name !== undefined) errors.push(forbidden(at, rule));
  else if (name === '')
    errors.push(required(`${at}.persistentVolumeName`, 'must specify non empty persistentVolumeName'));
  else if (inline !== undefined) validateInline(errors, `${at}.inlineVolumeSpec`, inline);
}

/** An inline volume has no PersistentVolume object. It must belong to a CSI driver and cannot have a claim. */
function validateInline(errors: Errors, at: string, spec: PersistentVolumeSpec): void {
  const nowhere = 'may not be specified in the context of inline volumes';
  if (spec.claimRef !== undefined) errors.push(forbidden(`${at}.claimRef`, nowhere));
  if (Object.keys(spec.capacity ?? {}).length > 0) errors.push(forbidden(`${at}.capacity`, nowhere));
  if (spec.csi === undefined)
    errors.push(required(`${at}.csi`, 'has to be specified in the context of inline volumes'));
  const policy = spec.persistentVolumeReclaimPolicy;
  if (policy !== undefined && policy !== 'Retain')
    errors.push(
      forbidden(`${at}.persistentVolumeReclaimPolicy`, 'may only be Retain in the context of inline volumes'),
    );
  if (spec.nodeAffinity !== undefined) errors.push(forbidden(`${at}.nodeAffinity`, nowhere));
  if (spec.storageClassName) errors.push(forbidden(`${at}.storageClassName`, nowhere));
  if (spec.volumeMode !== undefined && spec.volumeMode !== 'Filesystem')
    errors.push(
      forbidden(
        `${at}.volumeMode`,
        'may not specify volumeMode other than Filesystem in the context of inline volumes',
      ),
    );
  const rest = {
    ...spec,
    capacity: { storage: '1' },
    persistentVolumeReclaimPolicy: 'Retain' as const,
    storageClassName: '',
    volumeMode: 'Filesystem' as const,
  };
  const { nodeAffinity: _affinity, ...inline } = rest;
  validateVolumeSpec(errors, at, inline, '');
}

function validateAttachmentState(errors: Errors, status: VolumeAttachment['status'], release: Release): void {
  const { attachmentMetadata, attachError, detachError } = status ?? {};
  let size = 0;
  for (const [key, value] of Object.entries(attachmentMetadata ?? {})) size += utf8Length(key) + utf8Length(value);
  if (size > MAX_ATTACHMENT_METADATA_BYTES)
    errors.push(tooLong('status.attachmentMetadata', MAX_ATTACHMENT_METADATA_BYTES));
  // In older releases, the message names a different limit than the one that is checked.
  const named = release.has('AttachmentMessageLimitWording') ? MAX_MESSAGE_BYTES : MAX_ATTACHMENT_METADATA_BYTES;
  for (const [field, { message = '', errorCode = 0 } = {}] of Object.entries({ attachError, detachError })) {
    if (utf8Length(message) > MAX_MESSAGE_BYTES) errors.push(tooLong(`status.${field}.message`, named));
    if (errorCode < 0)
      errors.push(invalid(`status.${field}.errorCode`, errorCode, 'must be between 0 and 2147483647, inclusive'));
  }
}

function validateAttachmentUpdate(
  next: VolumeAttachment,
  previous: VolumeAttachment,
  release: Release,
): readonly FieldError[] {
  const errors: Errors = [];
  if (release.has('DeclarativeWording')) errors.push(...validateAttachment(next, release));
  else validateAttachmentOfAnyVersion(errors, next, release);
  if (!deepEqual(next.spec, previous.spec))
    errors.push(invalid('spec', internalForm('VolumeAttachmentSpec', next.spec), IMMUTABLE));
  return errors;
}
