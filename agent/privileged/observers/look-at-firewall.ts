// Reads the kernel's nftables rules as printed by nft. They include the rules of iptables-nft, ufw and firewalld, but not those of legacy
// iptables. Only root can read them; the unprivileged agent evaluates them.
import { describeError, errorCodeOf } from '../../../shared/lib/errors.ts';
import type { LookValue } from '../../../shared/protocol/privileged.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';

const timeoutMs = 10_000;
/** Enough for some thousands of rules. JSON escaping doubles the size on the socket. */
const maxOutputBytes = 1024 * 1024;

/** Returns all rules with their handles, or empty texts if no rule filters packets. Only throws for bugs. */
export async function lookAtFirewall(runCommand: RunCommand): Promise<LookValue<'firewall'>> {
  const nothing = { json: '', listing: '', problem: null };
  try {
    const limits = { timeoutMs, maxOutputBytes };
    const json = await runCommand({ file: 'nft', args: ['-j', 'list', 'ruleset'], ...limits });
    if (json.code !== 0) return { ...nothing, problem: problemOf(json.stderr) };
    // Most servers have no firewall.
    if (!json.stdout.includes('"hook"')) return nothing;
    const args = ['--stateless', '--handle', 'list', 'ruleset'];
    const listing = await runCommand({ file: 'nft', args, ...limits });
    if (listing.code !== 0) return { ...nothing, problem: problemOf(listing.stderr) };
    return { json: json.stdout, listing: listing.stdout, problem: null };
  } catch (error) {
    if (!['command-failed', 'output-too-large'].includes(errorCodeOf(error))) throw error;
    return { ...nothing, problem: describeError(error).slice(0, 512) };
  }
}

function problemOf(stderr: string): string {
  return `nft cannot print the rules: ${stderr.trim() || 'no error message'}`.slice(0, 512);
}
