import { execFileSync } from 'node:child_process';
import { copyFileSync, globSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** Kernel modules of the guest, each after its dependencies. */
const MODULES = [
  ...['virtio_ring', 'virtio', 'virtio_pci_legacy_dev', 'virtio_pci_modern_dev', 'virtio_pci'],
  ...['virtio_blk', 'loop', 'crc16', 'crc32c_generic', 'libcrc32c', 'mbcache', 'jbd2'],
  ...['ext4', 'xfs', 'dm-mod', 'dm-delay'],
];
const TIMEOUT_MS = 30 * 60_000;

export const runShell = (command: string, cwd: string): string =>
  execFileSync('bash', ['-euo', 'pipefail', '-c', command], { cwd, encoding: 'utf8' });

/**
 * Unpacks Debian's kernel and BusyBox into a directory, without installing them, and builds the
 * guest's root there. Returns the kernel's version.
 */
export function prepareMachine(directory: string): string {
  mkdirSync(join(directory, 'root/bin'), { recursive: true });
  copyFileSync(join(import.meta.dirname, 'guest.c'), join(directory, 'guest.c'));
  const version = runShell(
    `kernel=$(apt-cache depends linux-image-amd64 | awk '/Depends/ { print $2 }')
    apt-get download -qq "$kernel" busybox-static
    dpkg-deb --fsys-tarfile linux-image-*.deb |
      tar -x --wildcards './boot/vmlinuz-*' ${MODULES.map((name) => `'*/${name}.ko'`).join(' ')}
    mv boot/vmlinuz-* vmlinuz
    dpkg-deb --fsys-tarfile busybox-static*.deb | tar -xC root ./bin/busybox
    cp -L --parents /sbin/dmsetup $(ldd /sbin/dmsetup | grep -o '/[^ ]*') root
    gcc -static -O2 -o root/bin/guest guest.c
    dpkg-deb --field linux-image-*.deb Version`,
    directory,
  );
  for (const path of globSync(join(directory, 'lib/**/*.ko')))
    copyFileSync(path, join(directory, 'root', basename(path)));
  return version.split('-')[0]!;
}

/** Disk of the guest. Paths are relative to the machine's directory. */
export interface Disk {
  readonly image: string;
  /** File to which QEMU's `blklogwrites` driver appends each write and flush. */
  readonly log?: string;
}

function listDiskArguments({ image, log }: Disk, index: number): readonly string[] {
  const open = (filename: string) => ({ driver: 'file', filename, cache: { 'no-flush': true } });
  const node = log ? { driver: 'blklogwrites', file: open(image), log: open(log) } : open(image);
  return [
    ...['-blockdev', JSON.stringify({ ...node, 'node-name': `disk${index}` })],
    ...['-device', `virtio-blk-pci,drive=disk${index},write-cache=on,discard=off,write-zeroes=off`],
  ];
}

/**
 * Boots the machine, without a network, runs a shell script in it and returns the lines of its
 * console. The disks are `/dev/vda` and on. Throws if a command of the script fails.
 */
export function runInMachine(directory: string, script: string, disks: readonly Disk[]): string[] {
  const init = `#!/bin/busybox sh
    set -e
    /bin/busybox --install -s /bin
    mkdir -p /dev /proc; mount -t devtmpfs none /dev; mount -t proc none /proc
    for module in ${MODULES.join(' ')}; do insmod /$module.ko; done
    ${script}
    echo finished; poweroff -f`;
  writeFileSync(join(directory, 'root/init'), init, { mode: 0o755 });
  runShell('cd root; find . | bin/busybox cpio -o -H newc > ../initramfs', directory);
  const command = [
    ...'qemu-system-x86_64 -accel tcg -smp 1 -m 1024 -nodefaults -no-reboot'.split(' '),
    ...'-display none -serial stdio -kernel vmlinuz -initrd initramfs'.split(' '),
    ...['-append', 'console=ttyS0 loglevel=1 panic=-1', ...disks.flatMap(listDiskArguments)],
  ];
  const output = execFileSync('nice', command, { cwd: directory, timeout: TIMEOUT_MS }).toString();
  const lines = output.split(/\r?\n/);
  if (!lines.includes('finished')) throw new Error(`The virtual machine failed:\n${output}`);
  return lines;
}
