// The list of containers as a file of the computer, from which they come back after a reload. The user can edit that
// file.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { parsed } from '../../../components/node/images/built/image-registry.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Bytes } from '../../../unix/program.ts';
import { CONTAINER_LISTS, type EngineName } from '../engine.ts';

export interface ListedContainer {
  readonly id: string;
  readonly name: string;
  readonly imageId: string;
  readonly imageName: string;
  /** Those of `run`. */
  readonly flags: Readonly<Record<string, readonly string[]>>;
  readonly operands: readonly string[];
  readonly createdMs: number;
  /** Undefined while it runs. */
  readonly endedMs: number | undefined;
  readonly exitCode: number;
  /** The last output of a container that has ended. */
  readonly log: Bytes;
}

export function writeContainerList(tool: EngineName, files: Files, containers: readonly ListedContainer[]): void {
  if (containers.length === 0) files.remove(CONTAINER_LISTS[tool]);
  else files.writeFile(CONTAINER_LISTS[tool], toBytes(JSON.stringify(containers)));
}

export function readContainerList(tool: EngineName, files: Files): readonly ListedContainer[] {
  const content = files.readFile(CONTAINER_LISTS[tool]);
  const list = content.ok ? parsed(toText(content.value)) : undefined;
  return Array.isArray(list) ? list.filter(isListedContainer) : [];
}

function isListedContainer(value: unknown): value is ListedContainer {
  if (!isPlainObject(value)) return false;
  const { id, name, imageId, imageName, log, flags, operands, createdMs, endedMs = 0, exitCode } = value;
  const hasTexts =
    isPlainObject(flags) && [[id, name, imageId, imageName, log], operands, ...Object.values(flags)].every(isTextList);
  return hasTexts && [createdMs, endedMs, exitCode].every(Number.isSafeInteger);
}

function isTextList(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}
