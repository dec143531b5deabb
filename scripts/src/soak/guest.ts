import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const DEBIAN = join(homedir(), '.cache/raftd/guest');

const BUILD = `mkdir -p root/{bin,data,dev,etc,opt,proc}
  npm install --silent --ignore-scripts --prefer-offline --no-audit --prefix root/opt \
    "$(npm pack --silent "$3")"
  cp -L --parents "$2" $(ldd "$2" | grep -o '/[^ ]*') root && ln -s "$2" root/bin/node
  cp "$1/bin/busybox" $(find "$1" -name 'virtio*.ko' -o -name '*failover.ko') root/bin
  for name in sh su ip insmod mount stty usleep; do ln -s busybox root/bin/$name; done
  echo raftd:x:1000:1000::/:/bin/sh > root/etc/passwd && chmod -R a+rX root
  /sbin/mke2fs -q -t ext4 -d root root.img 1G
  /sbin/mke2fs -q -t ext4 -E root_owner=1000:1000,lazy_itable_init=0 data.img 8G`;

const BOOT = `stty -echo; mount -t proc proc /proc; mount -t devtmpfs dev /dev
  for name in virtio_ring virtio virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci \
    failover net_failover virtio_net; do insmod /bin/$name.ko; done
  ip link set lo up; ip link set eth0 up; ip address add 10.0.2.15/24 dev eth0 &&
  mount -t ext4 /dev/nvme0n2 /data && cd /data`;

/** Creates the guest's disks in `cwd`, with this Node.js and the npm package `raftd`. */
export function buildDisks(cwd: string, raftd: string): void {
  if (!existsSync(join(DEBIAN, 'vmlinuz'))) throw new Error('run .ci/install-qemu first');
  execFileSync('bash', ['-ec', BUILD, 'bash', DEBIAN, process.execPath, raftd], { cwd });
}

/** Debian's kernel with a root shell. `port` leads to its port 7400, and nothing leads out. */
export class Guest {
  readonly off: Promise<unknown>;
  readonly #qemu: ChildProcessWithoutNullStreams;
  readonly #events = new EventEmitter();
  /** The console's output since the last command. */
  output = '';
  /** The power is cut after this many more flushes of the disk. */
  flushesLeft: number = Number.POSITIVE_INFINITY;

  constructor(cwd: string, port: number) {
    // The limit on writes leaves time to cut the power between two flushes.
    const machine = `-accel tcg -m 1024 -nodefaults -display none -serial stdio -no-reboot
      -nic user,model=virtio-net-pci,restrict=on,hostfwd=tcp:127.0.0.1:${port}-:7400
      -drive id=root,file=root.img,format=raw,if=none,snapshot=on
      -drive id=data,file=data.img,format=raw,if=none,cache=unsafe,throttling.iops-write=150
      -device nvme,serial=1 -device nvme-ns,drive=root -device nvme-ns,drive=data
      -trace pci_nvme_flush_ns -cpu qemu64,+rdrand`.split(/\s+/);
    // Without random addresses, QEMU translates the code of Node.js only once for each boot.
    const quick = 'norandmaps mitigations=off cryptomgr.notests init_on_alloc=0';
    const linux = `console=ttyS0 quiet panic=-1 root=/dev/nvme0n1 rootwait ${quick}`;
    const kernel = ['-kernel', join(DEBIAN, 'vmlinuz'), '-append', `${linux} init=/bin/sh`];
    const options = { cwd, timeout: 900_000 };
    this.#qemu = spawn('qemu-system-x86_64', [...machine, ...kernel], options);
    this.off = once(this.#qemu, 'close');
    this.#qemu.stdout.on('data', (bytes: Buffer) => {
      this.output += bytes.toString();
      this.#events.emit('output');
    });
    createInterface(this.#qemu.stderr).on('line', (line) => {
      if (!line.includes('pci_nvme_flush_ns')) this.output += line;
      else if (--this.flushesLeft === 0) void this.cut();
    });
  }

  async boot(): Promise<void> {
    await this.#until(/# /);
    await this.run(BOOT);
  }

  /** Returns false if `flushesLeft` cut the power before the command ended. Throws if it fails. */
  async run(command: string): Promise<boolean> {
    this.output = '';
    this.#qemu.stdin.write(`{ ${command}\n}; echo "status $?."\n`);
    if (!(await this.#until(/status \d+\./))) return false;
    if (this.output.includes('status 0.')) return true;
    throw new Error(`${command} failed:\n${this.output}`);
  }

  /** Loses everything that the guest's kernel has not written to the disk. */
  async cut(): Promise<void> {
    this.#qemu.kill('SIGKILL');
    await this.off;
  }

  async #until(pattern: RegExp): Promise<boolean> {
    const off = this.off.then(() => undefined);
    while (!pattern.test(this.output)) {
      if (await Promise.race([once(this.#events, 'output'), off])) continue;
      if (this.flushesLeft <= 0) return false;
      throw new Error(`the guest stopped:\n${this.output}`);
    }
    return true;
  }
}
