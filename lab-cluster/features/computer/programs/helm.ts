// The program `helm` of the simulated shell.
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import type { ComputerLink } from '../computer-link.ts';

export function createHelm(link: ComputerLink): Tool {
  return defineTool({ names: ['helm'], folder: '/usr/local/bin', run: (process) => loadHelm().runHelm(process, link) });
}
