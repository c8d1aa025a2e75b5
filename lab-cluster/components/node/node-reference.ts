// How the kubelet and kube-proxy name their Node in events. `kubectl describe node` omits events without a uid.
import type { Release } from '../../api/shared/releases/release.ts';
import type { EventRecorder } from '../client/event-recorder.ts';

/** Only a kubelet that has registered its Node passes `uid`. */
export function nodeReference(release: Release, name: string, uid?: string): Parameters<EventRecorder['event']>[1] {
  if (!release.has('NodeEventsWithoutUid')) return { kind: 'Node', metadata: { name, uid: name } };
  const metadata = uid !== undefined && release.has('KubeletEventsHaveNodeUid') ? { name, uid } : { name };
  return { apiVersion: 'v1', kind: 'Node', metadata };
}
