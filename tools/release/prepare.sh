# The npm package's `prepare` script, which builds dist/ when the package is installed from Git.
set -euo pipefail

# npm passes its flags on as variables. These are meant for this package, and would break the installation of the
# build's own tools, or leave it incomplete in the cache. Those for registries and proxies still apply.
unset npm_config_{global,location,prefix,dry_run,omit,bin_links,package_lock,package_lock_only,install_strategy}
# The repository's README links to files that the package lacks. Only npm's own temporary clone may lose it.
[[ $PWD != */_cacache/tmp/git-clone* ]] || cp tools/release/npm.md README.md
# Standard output is npm's: `npm pack` prints the tarball's name there.
exec bash lab build >&2
