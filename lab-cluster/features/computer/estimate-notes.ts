// Explains why the results of a command will differ from those in a tutorial, although it has succeeded.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { podSpecOf } from '../../clients/kubectl/write/pod-spec.ts';
import type { StoreObserver } from '../../cluster/observe/observe-store.ts';
import { loadDownloads } from '../../components/network/downloads/load-downloads.ts';

const STAND_IN = 'this URL gives a short stand-in for the add-on. The real manifest may have more objects and fields.';
/** Simplified: `unix/system/cpu.ts` slows down a busy container. */
const SLOW_LOOP =
  'a busy loop slows down after its first seconds, and its load is an estimate. A real autoscaler may choose other replica counts. For a steady load, use "kubelab traffic".';

export function estimateNotes(
  argv: readonly string[],
  written: readonly KubeObject[],
  store: StoreObserver,
): readonly string[] {
  if (written.length === 0) return [];
  const urls = argv.flatMap((word) => /^(?:-f=?|--filename=)?(https?:\/\/\S+\.ya?ml)$/.exec(word)?.[1] ?? []);
  const usesStandIn = urls.some((url) => loadDownloads().find(url) !== undefined);
  const loadsAutoscaler = written.some(hasRequestLoop) && store.listAt('horizontalpodautoscalers').length > 0;
  return [...(usesStandIn ? [STAND_IN] : []), ...(loadsAutoscaler ? [SLOW_LOOP] : [])];
}

function hasRequestLoop(object: KubeObject): boolean {
  // A custom resource can have any value in place of a pod template.
  const text = JSON.stringify(podSpecOf(object)?.containers ?? []);
  return /while (?:true|:)/.test(text) && /(?:curl|wget) /.test(text) && !text.includes('sleep ');
}
