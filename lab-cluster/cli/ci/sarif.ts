// Writes findings as a log in SARIF 2.1.0, which code scanning services read.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { RELEASE } from '../../base/release.ts';
import type { CiFinding, CiPlace } from './ci-finding.ts';

const SCHEMA = 'https://raw.githubusercontent.com/oasis-tcs/sarif-spec/main/sarif-2.1/schema/sarif-schema-2.1.0.json';
const LEVELS = { error: 'error', warning: 'warning', information: 'note' } as const;

/**
 * A finding without a file is a notification of the run, because GitHub rejects a log in which a result has no
 * location.
 */
export function sarifLog(findings: readonly CiFinding[]): string {
  const placed = findings.filter(({ file }) => file !== undefined);
  const meanings = new Map(placed.map(({ rule, meaning }) => [rule, meaning]));
  const ids = [...meanings.keys()];
  const rules = [...meanings].map(([id, text]) => ruleOf(id, text));
  const results = placed.map((finding) => ({
    ruleId: finding.rule,
    ruleIndex: ids.indexOf(finding.rule),
    ...reportOf(finding),
    locations: [locationOf(finding)],
    relatedLocations: finding.related?.map((place, id) => ({
      id,
      ...locationOf(place),
      message: messageOf(place.message),
    })),
  }));
  const toolExecutionNotifications = findings.filter(({ file }) => file === undefined).map(reportOf);
  const executionSuccessful = toolExecutionNotifications.every(({ level }) => level !== 'error');
  const run = {
    tool: { driver: { name: 'kubelab', version: RELEASE, rules } },
    invocations: [{ executionSuccessful, toolExecutionNotifications }],
    columnKind: 'utf16CodeUnits',
    results,
  };
  return JSON.stringify({ $schema: SCHEMA, version: '2.1.0', runs: [run] }, undefined, 2);
}

/** GitHub requires all three texts. */
function ruleOf(id: string, meaning = `kubelab reports a finding of the kind ${id}.`): object {
  const help = `${meaning} The message of each finding names the cause at its place.`;
  return { id, shortDescription: { text: meaning }, fullDescription: { text: meaning }, help: { text: help } };
}

function reportOf({ severity, message }: CiFinding): { readonly level: string; readonly message: object } {
  return { level: LEVELS[severity], message: messageOf(message) };
}

/** Viewers show `[text](target)` as a link, and a message can quote a manifest. */
function messageOf(text: string): object {
  return { text: text.replaceAll('](', '] (') };
}

function locationOf({ file, line = 1, column, endLine, endColumn }: CiPlace): object {
  if (file === undefined) return {};
  const uri = path.isAbsolute(file) ? pathToFileURL(file).href : file.split('/').map(encodeURIComponent).join('/');
  return {
    physicalLocation: {
      artifactLocation: { uri },
      region: { startLine: line, startColumn: column, endLine, endColumn },
    },
  };
}
