// The commands that take a project to a real cluster, in one fold for each kind of cluster.
import { html, type TemplateResult } from 'lit';
import {
  ABOUT_REAL_COMMANDS,
  REAL_CLUSTER_TITLES,
  REAL_CLUSTERS,
  type RealCluster,
  type RealCommands,
} from '../../lab-cluster/pictures/real-clusters.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './real-commands.css' with { type: 'text' };

export function realCommandsFold(commands: RealCommands, copy: (text: string) => void): TemplateResult {
  const fold = (cluster: RealCluster): TemplateResult =>
    html`<details><summary>${REAL_CLUSTER_TITLES[cluster]}</summary><pre>${commands[cluster]}</pre>
      <button class="link" @click=${() => copy(commands[cluster])}>Copy these commands</button></details>`;
  return html`<details class="real-commands"><summary>Show the commands for a real cluster</summary>
    <p>${ABOUT_REAL_COMMANDS}</p>${REAL_CLUSTERS.map(fold)}</details>`;
}

addStyles(styles);
