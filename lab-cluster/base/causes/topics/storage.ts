// The causes that concern ConfigMaps, Secrets, volumes and stored data.
import type { CauseEntries } from '../entry.ts';

export const storageCauses = {
  'access-mode-unsupported': {
    meaning: 'The driver of a volume does not support the access mode of a claim.',
    in: { why: true },
    origin: 'cluster',
  },
  'changed-mount': { meaning: 'An upgrade changes the mount of a claim.', in: { test: true } },
  'claim-cannot-bind': {
    meaning: 'The settings of a claim or its pod keep it from getting a volume.',
    in: { check: true },
    title: 'The claim cannot get a volume.',
    observedAs: 'claim-unbound',
  },
  'claim-deleted': { meaning: 'A change deletes a PersistentVolumeClaim.', in: { change: true } },
  'claim-in-two-volumes': {
    meaning: 'Two volumes of a pod name the same claim, so the pod may never start.',
    in: { check: true },
    title: 'Two volumes name one claim.',
  },
  'claim-recreated': {
    meaning: 'A change deletes a PersistentVolumeClaim, and creates it again.',
    in: { change: true },
  },
  'claim-unbound': { meaning: 'A PersistentVolumeClaim has no volume.', in: { why: true } },
  'claim-unused': { meaning: 'After a change, no workload uses a PersistentVolumeClaim.', in: { change: true } },
  'config-invalid': {
    meaning: 'The configuration file of a server is invalid, so it does not start.',
    in: { why: true },
  },
  'data-deleted': {
    meaning: 'A change deletes stored data, or a program starts without its data.',
    in: { effect: true },
  },
  'data-folder-shared': {
    meaning: 'Several replicas of a database use one data folder.',
    in: { check: true },
    title: 'Replicas share one data folder.',
  },
  'data-not-kept': {
    meaning: 'A file in a data folder is gone in the next pod.',
    in: { test: true },
    alsoIgnores: 'data-outside-volume',
  },
  'data-outside-volume': {
    meaning: 'The program keeps its data outside the folder where its claim is mounted.',
    in: { check: true },
    title: 'The data is outside the volume.',
  },
  'data-version': { meaning: 'A new version of a program may not read the data of the old one.', in: { change: true } },
  'disk-shared-by-replicas': {
    meaning: 'Several pods use a claim that only one node or pod can mount.',
    in: { check: true },
    title: 'The pods cannot share this disk.',
  },
  emptied: {
    meaning: 'A change removes all objects of an application, so Argo CD prunes none of them.',
    in: { change: true },
  },
  'empty-volume': {
    meaning: 'The volume from which a web server serves has no start page.',
    in: { why: true, request: true },
  },
  'env-file-not-written': {
    meaning: 'A variable comes from a file in a volume that no earlier container can write to.',
    in: { check: true },
    title: 'No container writes this file.',
  },
  'file-from-image-volume': {
    meaning: 'The subPath of an image volume names a file instead of a folder.',
    in: { check: true },
    title: 'Only a folder can be mounted.',
  },
  'file-malformed': {
    meaning: 'After a change, a file in a ConfigMap or Secret has a syntax error.',
    in: { change: true },
  },
  'file-missing': { meaning: 'A program needs a file that its container does not have.', in: { why: true } },
  'files-updated': { meaning: 'A change updates mounted files, but does not restart the pods.', in: { change: true } },
  'folder-in-place-of-file': {
    meaning: 'A volume is mounted at the path of a file, without subPath.',
    in: { check: true },
    title: 'A folder replaces the file.',
  },
  'missing-claim': {
    meaning: 'A pod needs a PersistentVolumeClaim, ResourceClaim or ResourceClaimTemplate that does not exist.',
    in: { check: true },
    title: 'No claim has this name.',
    observedAs: 'device-claim-invalid',
  },
  'missing-config-map': {
    meaning: 'A pod needs a ConfigMap that does not exist.',
    in: { check: true },
    title: 'No ConfigMap has this name.',
  },
  'missing-key': {
    meaning: 'A ConfigMap or Secret lacks a key that is needed.',
    in: { check: true },
    title: 'The key is missing.',
  },
  'missing-secret': {
    meaning: 'A pod, an Ingress or a Gateway needs a Secret that does not exist.',
    in: { check: true },
    title: 'No Secret has this name.',
  },
  'missing-volume': {
    meaning: 'No PersistentVolume fits a claim, and none is created for it.',
    in: { check: true },
    title: 'No volume fits the claim.',
    observedAs: 'claim-unbound',
  },
  'mount-blocks-token': {
    meaning: 'A read-only volume covers the folder for the service account token.',
    in: { check: true },
    title: 'A volume blocks the token.',
    observedAs: 'write-denied',
  },
  'mount-hides-files': {
    meaning: 'A volume replaces a folder whose files the container needs.',
    in: { check: true },
    title: 'A volume hides needed files.',
  },
  'mount-hides-page': {
    meaning: 'A ConfigMap or Secret is mounted over the folder of a web server, and lacks its start page.',
    in: { why: true, request: true },
  },
  'no-provisioner': { meaning: 'No provisioner creates a volume for a claim.', in: { why: true }, origin: 'cluster' },
  'outside-key': {
    meaning: 'After a change, a pod needs another key of an object that the files do not have.',
    in: { change: true },
    origin: 'gap',
  },
  'read-at-start': {
    meaning: 'A change updates values that the running pods read only when they start.',
    in: { change: true },
  },
  'reference-lost': { meaning: 'A change removes an object that another one still names.', in: { change: true } },
  reloader: { meaning: 'A reloader restarts the pods whose configuration has changed.', in: { change: true } },
  'retention-policy': { meaning: 'The retention policy of a StatefulSet deletes a claim.', in: { change: true } },
  'secret-wrongly-encoded': {
    meaning: 'A value of a Secret is not encoded with base64, or is encoded twice.',
    in: { check: true },
    title: 'The value is wrongly encoded.',
  },
  'set-at-first-start': {
    meaning: 'A change edits a setting that a database reads only when it first creates its data.',
    in: { change: true },
  },
  'single-copy': { meaning: 'The only pod with the data pauses when it is replaced.', in: { remark: true } },
  'starts-empty': { meaning: 'After a change, a program starts without its data.', in: { change: true } },
  'sub-path-not-a-key': {
    meaning: 'The subPath of a mount is not a file of its ConfigMap or Secret.',
    in: { check: true },
    title: 'The subPath is not a key.',
  },
  'user-changed': {
    meaning: 'After a change, a container runs as another user than the one who wrote its files.',
    in: { change: true },
  },
  'volume-full': { meaning: 'A program cannot write, because its volume has no space left.', in: { why: true } },
  'volume-not-mounted': { meaning: 'The kubelet cannot attach or mount a volume.', in: { why: true } },
  'volume-permission': {
    meaning: 'The user of a container cannot read or write the files of a volume without fsGroup.',
    in: { check: true },
    title: 'The user cannot use the volume.',
    observedAs: 'write-denied',
  },
  'volume-retained': { meaning: 'A change deletes a claim, but its volume keeps the data.', in: { change: true } },
  'write-denied': { meaning: 'A program may not write to a file or a folder.', in: { why: true } },
  'write-to-read-only': {
    meaning: 'A command writes to a read-only volume or root file system.',
    in: { check: true },
    title: 'The folder is read-only.',
    observedAs: 'write-denied',
  },
} as const satisfies CauseEntries;
