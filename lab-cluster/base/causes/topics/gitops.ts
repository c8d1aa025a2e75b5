// The causes that concern Flux and Argo CD.
import type { CauseEntries } from '../entry.ts';

export const gitopsCauses = {
  'applies-nothing': { meaning: 'An Argo CD Application finds no manifest in its folder.', in: { gitops: true } },
  'bad-substitution': { meaning: 'Flux cannot parse a variable in a manifest.', in: { change: true } },
  'dependency-cycle': { meaning: 'Flux objects depend on each other in a circle.', in: { change: true } },
  'emptied-variable': {
    meaning: 'Flux replaces a variable with an empty string, because the files give it no value.',
    in: { change: true },
  },
  'forbidden-by-project': {
    meaning: 'An Argo CD Application uses something that its AppProject does not permit.',
    in: { change: true },
  },
  'missing-dependency': { meaning: 'A Flux object depends on one that the files do not create.', in: { change: true } },
  'missing-health-check': {
    meaning: 'A Flux object checks the health of an object that the files do not create.',
    in: { change: true },
  },
  'missing-path': {
    meaning: 'A Flux or Argo CD object names a path that the repository does not have.',
    in: { change: true },
  },
  'missing-project': {
    meaning: 'An Argo CD Application names an AppProject that the files do not create.',
    in: { change: true },
  },
  'missing-source': { meaning: 'A Flux object names a source that the files do not create.', in: { change: true } },
  'no-decryption': {
    meaning: 'A Flux Kustomization has an encrypted Secret, but no spec.decryption.',
    in: { change: true },
  },
  'no-namespace': {
    meaning: 'Neither a Flux Kustomization nor one of its objects names a namespace.',
    in: { change: true },
  },
  'not-a-manifest': {
    meaning: 'Flux reads a folder without a kustomization, in which a file is not a manifest.',
    in: { change: true },
  },
  'prunes-itself': {
    meaning: 'A Flux or Argo CD object leaves its own files, and deletes itself.',
    in: { change: true },
  },
  'remote-objects-pruned': {
    meaning: 'A change makes Flux or Argo CD delete objects that come from outside the repository.',
    in: { change: true },
  },
  'shared-object-pruned': {
    meaning: 'One owner deletes an object that another one still has in its files.',
    in: { change: true },
  },
  'source-in-other-namespace': {
    meaning: 'A Flux object looks for its source in the wrong namespace.',
    in: { gitops: true },
  },
  'values-in-other-namespace': {
    meaning: 'A Flux object reads values from a ConfigMap or Secret that is in another namespace.',
    in: { change: true },
  },
} as const satisfies CauseEntries;
