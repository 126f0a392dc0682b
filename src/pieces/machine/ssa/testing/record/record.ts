import { execFileSync } from 'node:child_process';
import { getDebianVersion } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const createSource = (addend: number) => `
define i32 @f(i1 %c) {
entry:
  %x = alloca i32
  %y = alloca i32
  br i1 %c, label %then, label %else
then:
  store i32 2, i32* %x
  store i32 1, i32* %y
  br label %join
else:
  %t = add i32 1, ${addend}
  store i32 %t, i32* %x
  store i32 5, i32* %y
  br label %join
join:
  %x1 = load i32, i32* %x
  %y1 = load i32, i32* %y
  %m = mul i32 %x1, 3
  %u = mul i32 %y1, %y1
  %r = add i32 %m, %y1
  ret i32 %r
}`;

/** Lists the sequences of passes of this length in which no pass follows itself. */
const listPipelines = (length: number): string[][] =>
  length === 0
    ? [[]]
    : listPipelines(length - 1).flatMap((start) =>
        ['mem2reg', 'sccp', 'dce']
          .filter((pass) => pass !== start.at(-1))
          .map((pass) => [...start, pass]),
      );

function optimize(addend: number, passes: readonly string[]) {
  const options = { input: createSource(addend), encoding: 'utf8' } as const;
  const output = execFileSync('opt-14', ['-S', `-passes=${passes.join()}`], options);
  return { addend, passes, instructions: output.match(/(?<=^ {2}).+/gm) };
}

const runs = [1, 2].flatMap((addend) =>
  [1, 2, 3, 4].flatMap(listPipelines).map((passes) => optimize(addend, passes)),
);
const url = new URL('../recordings/opt.json', import.meta.url);
writeRecording(url, `LLVM ${getDebianVersion('llvm-14')}`, runs);
