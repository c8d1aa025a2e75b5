// The program `kustomize` of the simulated shell.
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { loadKustomize } from '../../../clients/kubectl/kustomize/load-kustomize.ts';
import { loadDownloads } from '../../../components/network/downloads/load-downloads.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import type { ComputerLink } from '../computer-link.ts';

export function createKustomize(link: ComputerLink): Tool {
  return defineTool({
    names: ['kustomize'],
    folder: '/usr/local/bin',
    run: (process) =>
      loadKustomize().runKustomize(
        process,
        (files, entry) =>
          loadHelm().renderChartEntry(files, entry, link.release, { random: process.system.rng, nowMs: link.dateMs }),
        loadDownloads,
      ),
  });
}
