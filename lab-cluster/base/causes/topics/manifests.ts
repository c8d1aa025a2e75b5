// The causes that concern files, charts and what a change does to their objects.
import type { CauseEntries } from '../entry.ts';

export const manifestCauses = {
  crds: { meaning: 'Helm does not upgrade a definition in the folder crds of a chart.', in: { change: true } },
  'definition-deleted': {
    meaning: 'A change deletes a CustomResourceDefinition, and with it all objects of its kind.',
    in: { change: true },
  },
  'deleted-first': {
    meaning: 'A change deletes a workload before the one that replaces it is ready.',
    in: { change: true },
  },
  doubtful: { meaning: 'A changed file has something that is allowed, but probably not meant.', in: { change: true } },
  'duplicate-object': {
    meaning: 'The files define one object twice, so a field is lost, helm fails, or it has two owners.',
    in: { test: true },
  },
  hook: { meaning: 'A change runs or edits a hook.', in: { change: true } },
  'immutable-field': { meaning: 'A change edits a field that cannot be changed.', in: { change: true } },
  invalid: { meaning: 'A changed manifest is not valid.', in: { change: true } },
  'late-definition': {
    meaning: 'A CustomResourceDefinition is among the files that use it, so the first kubectl apply fails.',
    in: { test: true },
  },
  'late-namespace': {
    meaning: 'A Namespace comes after an object in it, so the first kubectl apply fails.',
    in: { test: true },
  },
  'left-out': {
    meaning: 'A part of the application is not in its files, or cannot be rendered.',
    in: { test: true },
    origin: 'gap',
  },
  'lost-in-merge': {
    meaning: 'The patch that applies a change does not give the object what the manifest says.',
    in: { change: true },
  },
  'missing-class': {
    meaning:
      'An IngressClass, GatewayClass, StorageClass, DeviceClass, PriorityClass or RuntimeClass does not exist, or an Ingress needs one.',
    in: { check: true },
    title: 'The class is missing.',
    observedAs: 'device-claim-invalid',
  },
  'missing-namespace': {
    meaning: 'The namespace of an object is a mistyped form of one that the files create or use.',
    in: { check: true },
    title: 'The namespace is mistyped.',
  },
  'missing-object': {
    meaning: 'A custom resource names an issuer, a store, a source or another object that does not exist.',
    in: { check: true },
    title: 'No such object has this name.',
  },
  'misspelt-name': { meaning: 'A template uses a name that looks like a typo.', in: { chart: true } },
  'mistyped-annotation': {
    meaning: 'The key of an annotation is a mistyped form of a well-known one.',
    in: { check: true },
    title: 'The annotation is mistyped.',
  },
  'name-too-long': { meaning: 'A name that Kubernetes derives from that of an object is too long.', in: { why: true } },
  'namespace-deleted': { meaning: 'A change deletes a namespace with its content.', in: { change: true } },
  'namespace-left-out': {
    meaning: 'Of two objects that must be in one namespace, only one names it.',
    in: { check: true },
    title: 'The namespaces may differ.',
  },
  'new': { meaning: 'A change creates an object.', in: { change: true } },
  'no-pruning': {
    meaning: 'An object leaves the files, but stays in the cluster because nothing prunes it.',
    in: { change: true },
  },
  'not-applied': { meaning: 'The tool does not apply a change to an object.', in: { change: true } },
  'other-owner': {
    meaning: 'Helm refuses an object that exists and does not belong to its release.',
    in: { change: true },
  },
  'outside-object': {
    meaning: 'The application needs an object that its files do not have.',
    in: { remark: true },
    origin: 'gap',
  },
  'owner-changed': { meaning: 'An object moves to another owner, and the old one deletes it.', in: { change: true } },
  protected: {
    meaning: 'An object leaves the files, but an annotation keeps it in the cluster.',
    in: { change: true },
  },
  recreated: { meaning: 'A change deletes an object, and creates it again.', in: { change: true } },
  'refused-by-tool': { meaning: 'The tool that applies a change refuses it.', in: { change: true } },
  rejected: { meaning: 'The API server or helm rejects a manifest.', in: { test: true } },
  'release-uninstalled': { meaning: 'A change uninstalls a Helm release.', in: { change: true } },
  removed: { meaning: 'A change deletes an object.', in: { change: true } },
  'removed-api-version': {
    meaning: 'A manifest has an API version that Kubernetes no longer serves.',
    in: { change: true },
  },
  'rendered-anew': { meaning: 'A chart renders a new value at each upgrade.', in: { change: true } },
  'still-in-files': { meaning: 'A change deletes objects that the files still have.', in: { change: true } },
  'still-invalid': {
    meaning: 'A part of the files cannot be rendered, neither before nor after a change.',
    in: { change: true },
    origin: 'gap',
  },
  'unit-removed': {
    meaning: 'A whole release or kustomization leaves the files, but its objects stay in the cluster.',
    in: { change: true },
  },
  'unknown-kind': {
    meaning: 'The files do not define a custom kind that they use.',
    in: { remark: true },
    origin: 'gap',
  },
  'unread-value': { meaning: 'No template reads a value.', in: { chart: true } },
  updated: { meaning: 'A change updates an object.', in: { change: true } },
  'value-required': { meaning: 'After a change, a chart needs a value that has no default.', in: { change: true } },
  'values-refused': { meaning: 'After a change, a chart rejects some values.', in: { change: true } },
  'version-dropped': {
    meaning: 'A change removes a version of a custom kind in which objects are stored.',
    in: { change: true },
  },
} as const satisfies CauseEntries;
