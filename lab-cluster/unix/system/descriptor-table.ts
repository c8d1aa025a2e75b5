// The open files of a process by number. It tells them when a process begins and stops using them, because a pipe ends
// with its last writer.
import type { OpenFile } from '../program.ts';

export class DescriptorTable extends Map<number, OpenFile> {
  override set(number: number, file: OpenFile): this {
    const before = this.get(number);
    if (before === file) return this;
    file.retain?.();
    super.set(number, file);
    before?.release?.();
    return this;
  }

  override delete(number: number): boolean {
    const before = this.get(number);
    const isFound = super.delete(number);
    before?.release?.();
    return isFound;
  }

  override clear(): void {
    for (const number of [...this.keys()]) this.delete(number);
  }
}
