# The builds. For dist/, cargo compiles, web/site bundles the wasm and writes the pages, and tools/sizes.mjs compresses.
# tools/manual adds the manual, and tools/package the downloads. tools/dev makes the development build.
#
# Cargo compiles a crate again for each profile, target and set of features, so every command uses one of these:
#   the development wasm       serve, watch, test, Trunk     tools/dev/steps.mjs
#   native                     test, cli, watch, build       cargo_native
#   the hosted app and worker  build                         compile_app, compile_worker
#   the optimised program      release, soak, bench          compile_optimised_program
# shellcheck shell=bash disable=SC2154

dev_site=$target/lab-dev

build_dev_site() { CARGO_TERM_QUIET=true node tools/dev/build.mjs "$dev_site"; }

# One line that changes when anything does that the site is made of, including the compiler.
sources_stamp() {
  {
    printf '%s\n' .cargo/config.toml Cargo.toml Cargo.lock LICENSE index.html tools/lib/{build,tools}.sh \
      tools/{licences,public_address,server,sizes}.mjs tools/package-lock.json docs/*.md \
      tests/interop/faults/*.* tests/interop/request-differences.csv
    find core/crates docs/images web tools/{manual,package} tests/{fixtures,results,interop/scripts} -type f
  } | LC_ALL=C sort | tr '\n' '\0' | xargs -0 cksum | { cat; rustc --version 2>/dev/null || true; } | digest
}

# The stamp names the clone too, because clones may share a folder for what they compile.
site_is_fresh() { [[ -f dist/index.html && $(cat "$target/lab-dist.stamp" 2>/dev/null) == "$(sources_stamp) $PWD" ]]; }

site_is_cached() { [[ -d $target/lab-site && $(cat "$target/lab-site.stamp" 2>/dev/null) == "$(sources_stamp)" ]]; }

# The same sources give the same bytes in any clone, so the last build is kept and copied to dist/.
build_site() {
  local stamp
  stamp=$(sources_stamp)
  rm -f "$target/lab-dist.stamp"
  if site_is_cached; then
    say "reusing the site that was built from the same sources"
  else
    rm -rf "$target/lab-site.stamp" "$target/lab-site"
    make_site
    printf '%s\n' "$stamp" >"$target/lab-site.stamp"
  fi
  node tools/sizes.mjs --table "$target/lab-site"
  rm -rf dist
  cp -R "$target/lab-site" dist
  printf '%s\n' "$stamp $PWD" >"$target/lab-dist.stamp"
}

# Two lanes: the app's last crate is compiled and linked on one core, and so is the worker's.
make_site() {
  local log compiling
  need_rust
  need_wasm_target
  need_npm_packages tools
  need_crates
  log=$(mktemp)
  say "compiling the app (several minutes)"
  compile_app >"$log" 2>&1 &
  compiling=$!
  # shellcheck disable=SC2064 # its number now, not what the name may mean later
  trap "kill $compiling 2>/dev/null || true" EXIT
  need_wasm_opt
  export WASM_OPT_CACHE=$target/lab-wasm-opt-$binaryen_version
  need_esbuild
  need_wasm_bindgen
  step "compiling the page renderer" cargo_native --bin kafka-lab-site
  step "compiling the worker, too" compile_worker
  step "bundling the worker" gather_late "$target/lab-site"
  trap - EXIT
  if ! wait $compiling; then
    cat "$log" >&2
    rm -f "$log"
    fail "the app does not compile"
  fi
  rm -f "$log"
  assemble_site "$target/lab-site"
}

# assemble_site SITE — from the compiled app and the late files.
assemble_site() {
  say "bundling the wasm, rendering the pages"
  "$target/debug/kafka-lab-site" make "$(wasm_of kafka-lab-web)" "$1.late" "$1"
  bundle_embed web/embed/embed.js "$1" --minify
  node tools/licences.mjs >"$1/licences.txt"
  node tools/package/teachers.mjs "$1"
  node tools/manual/main.mjs "$1"
  node tools/package/previews.mjs "$1"
  node tools/sizes.mjs --compress "$1"
  step "packaging the downloads" write_downloads "$1"
}

# bundle_embed SOURCE SITE [OPTION…] — every build writes embed.js this way. Trunk's may not have esbuild yet.
bundle_embed() {
  need_esbuild
  esbuild "$1" --bundle --format=iife --loader:.css=text --log-level=error --outfile="$2/embed.js" "${@:3}"
}

# write_package KIND SITE OUT [ITEM…] [OPTION…]
write_package() {
  need_npm_packages tools
  need_esbuild
  node tools/package/main.mjs "$@"
}

# write_downloads SITE
write_downloads() { write_package scorm "$1" "$1/downloads/" && write_package offline "$1" "$1/downloads/"; }

# Without the worker: together with it the app would get the codecs that the worker is for.
compile_app() { cargo_wasm release --package kafka-lab-web --bin kafka-lab-web --features split; }

compile_worker() { cargo_wasm worker --package kafka-lab-worker; }

compile_optimised_program() { cargo build --quiet --locked --profile native --package kafka-lab --bin kafka-lab; }

# Every Rust adds lints, so they only fail on the version that CI uses.
clippy() {
  local level=--cap-lints=warn
  [[ $(rustc --version) != "rustc $(rust_version_min)."* ]] || level=-Dwarnings
  cargo clippy --quiet --locked "$@" -- $level
}
# This setting is the test profile's, so the macros that the tests compiled are used again.
clippy_native() {
  clippy --config profile.dev.build-override.debug-assertions=false --workspace --all-targets --keep-going
}
clippy_wasm() {
  clippy --target wasm32-unknown-unknown -p kafka-lab-web -p kafka-lab-web-app -p kafka-lab-pack \
    --features kafka-lab-web/split
}

# gather_late SITE — what is loaded late besides the app's own files: the worker.
gather_late() {
  rm -rf "$1.late"
  "$target/debug/kafka-lab-site" worker "$(wasm_of kafka-lab-worker worker)" "$1.late"
}

# cargo_native TARGET… — builds into $target/debug with the profile and the features of `cargo test`.
cargo_native() { cargo build --quiet --locked --profile test --workspace "$@"; }

# cargo_wasm PROFILE WHAT… — compiles for the browser, to the same bytes wherever the clone and cargo's folders lie:
# messages of panics name source files, and a place on this machine is nobody's business. RUSTFLAGS would take the
# place of the flags here and in .cargo/config.toml.
cargo_wasm() {
  local profile=$1
  shift
  env -u RUSTFLAGS -u CARGO_ENCODED_RUSTFLAGS cargo --config "$(release_flags)" build --quiet --locked \
    --profile "$profile" --target wasm32-unknown-unknown "$@"
}

# wasm_of NAME [PROFILE]
wasm_of() { printf '%s' "$target/wasm32-unknown-unknown/${2:-release}/$1.wasm"; }

# The flags as cargo's config reads them. Of two folders that a path is in, rustc takes the one named last.
release_flags() {
  local home=${CARGO_HOME:-$HOME/.cargo} flags="" folder pair pairs
  # Cargo names our own sources by relative paths. With the clone's path here, no two clones could share a build.
  pairs=("$target=target" "$home=cargo")
  # One for each registry that crates came from, which may be a mirror.
  for folder in "$home"/registry/src/*/; do pairs+=("${folder%/}=crates"); done
  # Where the standard library's source is installed too, rustc names it there, else like this.
  pairs+=("$(rustc --print sysroot)/lib/rustlib/src/rust=/rustc/$(rustc -vV | sed -n 's/^commit-hash: //p')")
  for pair in "${pairs[@]}"; do
    pair=${pair//\\/\\\\}
    flags+="\"--remap-path-prefix=${pair//\"/\\\"}\", "
  done
  # Relocations tell web/site which code belongs to which chunk.
  printf 'build.rustflags = [%s"-Clink-args=--emit-relocs"]' "$flags"
}

# What the browser tests compare: the bare core as wasm and as a native program. Naming the development build's packages
# selects its features, so its copy of the core is used again.
build_test_measures() {
  cargo_native --bin sample-hashes
  cargo build --quiet --locked --target wasm32-unknown-unknown --features kafka-lab-web/dev \
    -p kafka-lab-web -p kafka-lab-measures --lib
  bind_measures debug lab-measures
}

# The same for benchmarks, compiled as the hosted app is.
build_measures() {
  cargo_native --bin sample-hashes
  cargo_wasm release --package kafka-lab-measures --lib
  bind_measures release lab-measures
}

# The same, compiled as the worker is: what a search costs there.
build_worker_measures() {
  cargo_wasm worker --package kafka-lab-measures --lib
  bind_measures worker lab-worker-measures
}

# bind_measures PROFILE FOLDER
bind_measures() {
  need_wasm_bindgen
  wasm-bindgen --out-dir="$target/$2" "$(wasm_of kafka_lab_measures "$1")"
}

# Compiles tests/interop/java, and sets classes.
compile_broker_classes() {
  classes=$target/lab-java/$({ javac -version 2>&1; cat tests/interop/java/{pom.xml,src/*.java}; } | digest)
  [[ ! -e $classes/done ]] || return 0
  # shellcheck disable=SC2154 # need_kafka_jars sets it
  step "compiling the part with the broker" \
    javac -Xlint:all,-path,-processing,-classfile -d "$classes" -cp "$kafka_jars/*" tests/interop/java/src/*.java
  touch "$classes/done"
}
