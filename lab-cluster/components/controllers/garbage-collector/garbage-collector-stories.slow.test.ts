// Stories of the garbage collector, with ConfigMaps that own each other.
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { garbageCollector } from './garbage-collector.ts';

const story = controllerStories(import.meta.dirname, garbageCollector);

function addMap(
  s: ControlPlaneStory,
  name: string,
  owners: string[] = [],
  { blocks = true, finalizers = [] as string[] } = {},
): void {
  const ownerReferences = owners.flatMap(
    (owner) => s.ownedBy(`configmaps/${owner}`, { blockOwnerDeletion: blocks }).ownerReferences,
  );
  s.step(`${name} is created, owned by [${owners.join()}]`, () =>
    s.create(`configmaps/${name}`, { metadata: { ownerReferences, finalizers } }),
  );
}

story('background', 'a dependent goes with its last owner, also after failed requests', (s) => {
  addMap(s, 'a');
  addMap(s, 'b');
  addMap(s, 'child', ['a', 'b']);
  addMap(s, 'orphaning', ['child'], { finalizers: ['orphan'] });
  s.reject(/GET .*configmaps\/child/);
  s.reject(/GET .*configmaps\/b/);
  s.reject(/PATCH/);
  s.delete('configmaps/a');
  s.reject(/DELETE/);
  s.reject(/DELETE/, 'Conflict');
  s.delete('configmaps/b');
});

story('foreground', 'an owner that is deleted in the foreground waits only for dependents that block it', (s) => {
  const finalizers = ['example.com/keep'];
  addMap(s, 'owner');
  addMap(s, 'child', ['owner']);
  addMap(s, 'grandchild', ['child'], { finalizers });
  addMap(s, 'loose', ['owner'], { blocks: false, finalizers });
  s.delete('configmaps/owner', { propagationPolicy: 'Foreground' });
  s.reject(/PATCH/, 'Conflict', 6);
  s.patch('configmaps/grandchild', { metadata: { ownerReferences: null } });
});

story(
  'orphan',
  'an owner that is deleted with the policy Orphan stays until its dependents have lost the reference',
  (s) => {
    addMap(s, 'owner', [], { finalizers: ['example.com/keep'] });
    addMap(s, 'child', ['owner']);
    s.reject(/PATCH .*child/);
    s.reject(/GET .*owner/);
    s.reject(/PATCH .*owner/);
    s.delete('configmaps/owner', { propagationPolicy: 'Orphan' });
  },
);

story(
  'odd-owners',
  'an owner of an unknown kind or scope keeps its dependent, and one with another uid or namespace does not',
  (s) => {
    addMap(s, 'owner');
    const reference = (kind: string, uid: string) => ({
      ownerReferences: [{ apiVersion: 'v1', kind, name: 'owner', uid }],
    });
    s.create('configmaps/unknown-kind', { metadata: reference('Boat', 'boat') });
    s.create('configmaps/other-uid', { metadata: reference('ConfigMap', 'earlier') });
    s.create('configmaps/kube-public/elsewhere', { metadata: s.ownedBy('configmaps/owner') });
    s.create('clusterroles/wider', { metadata: s.ownedBy('configmaps/owner') });
  },
);
