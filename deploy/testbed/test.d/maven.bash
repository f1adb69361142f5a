# shellcheck shell=bash disable=SC2154  # prepare.bash has `root` and `jdk`, deploy/test has `logs`, suites.bash has `labs`
# How deploy/test compiles, and how it starts JUnit tests.

# The -D arguments of the command line.
properties=()

# Despite its name, Maven's incremental compilation compiles a whole module again. Without it, Maven compiles the
# sources whose class file is older or missing.
only_changes=(-Dmaven.compiler.useIncrementalCompilation=false -Denforcer.skip)

# Its time is that of the start of the last build with tests.
built=deploy/target/built-with-tests

# Where, below a module's target, RecordBuilder writes the builders of the @Copyable records.
generated="generated-sources/annotations"

stamped_build() { # ARGUMENTS of Maven
  touch "$logs/building"
  maven -T 2 -DskipTests "$@" | build_progress && cp -p "$logs/building" "$built"
}

build_changes() {
  [[ -e $built && -z $(find pom.xml {.,bot-core,adapters}/*/pom.xml {.,bot-core,adapters}/*/src -newer "$built" -print -quit) ]] && is_built && return
  remove_stale_classes && stamped_build "${only_changes[@]}" package
}

# Removes the class files of changed and deleted sources, and of all classes that refer to them.
remove_stale_classes() {
  local folders folder sources class
  mapfile -t folders < <(find {.,bot-core,adapters}/*/target -maxdepth 1 \( -name classes -o -name test-classes \) 2>/dev/null)
  for folder in "${folders[@]}"; do
    sources=${folder%/target/*}/src/main/java
    [[ $folder == */classes ]] || sources=${folder%/target/*}/src/test/java
    while read -r class; do
      class=${class%.class}
      [[ -e $sources/$class.java && ! $sources/$class.java -nt $folder/$class.class ]] \
        || [[ -e $folder/../$generated/$class.java ]] || echo "$class"
    done < <(find "$folder" -name '*.class' ! -name '*$*' -printf '%P\n')
  done >"$logs/changed"
  [[ -s $logs/changed ]] || return 0
  LC_ALL=C grep -rlFf "$logs/changed" --include='*.class' "${folders[@]}" | sed 's/\$.*//; s/\.class$//' | sort -u \
    | while read -r class; do printf '%s\0' "$class.class" "$class"\$*.class; done | xargs -0 rm -f
  remove_stale_builders
}

# A builder is generated only while its record is compiled. So if one of the two has lost its class, both go.
remove_stale_builders() {
  local builder module class record
  while read -r builder; do
    module=${builder%%/target/*} class=${builder#*/"$generated"/} class=${class%.java}
    record=$(grep -lswF "${class##*/}.With" "$module/src/main/java/${class%/*}"/*.java) || true
    record=${record#*/src/main/java/} record=${record%.java}
    [[ -e $module/target/classes/$class.class && -e $module/target/classes/$record.class ]] \
      || rm -f "$builder" "$module"/target/classes/{"$class","$record"}{,\$*}.class
  done < <(find . -path "*/target/$generated/*.java" -print -o \( -name src -o -name .git -o -name '*classes' \) -prune)
}

sources_of() { # [PACKAGE.]CLASS[#METHOD]
  local class=${1%%#*}
  find {bot-core/*,runbooks,adapters/*,deploy}/src/test/java -path "*/${class//.//}.java" 2>/dev/null || true
}

modules_of() { printf '%s\n' "${@%%/src/*}" | sort -u | paste -sd,; } # FILE...

# With --fail-never Maven always exits 0, so its log decides. A choice of tests that matches nothing fails too.
run_tests() { # ARGUMENTS of Maven
  local code=0
  maven "${only_changes[@]}" "$@" "${properties[@]}" | tee "$logs/maven" | "${progress:-progress_by_class}" || code=$?
  # shellcheck disable=SC2046  # two numbers
  record_tests $(count_tests "$logs/maven")
  show_output_of_failures "$logs/maven"
  ((code == 0)) || return "$code"
  # With -Dmaven.test.failure.ignore, the log too calls the build a success.
  ((failed_tests_of_part == 0)) || return
  grep -qx '\[INFO\] BUILD SUCCESS' "$logs/maven" || return
  grep -q '^\[INFO\] Tests run: [1-9]' "$logs/maven" || { say "No test has run." && return 1; }
}

# Leaves the jars as they are, and also tests the modules that depend on one that has failed.
test_built() { run_tests --fail-never verify -Dmaven.clean.skip -Dmdep.skip -Dcyclonedx.skip "$@"; }

module_tests() { test_built -T "${threads:-3}" "$@"; }

# Each test boots the lab that it needs.
host_tests() {
  has_used_labs=yes
  QUORATE_TEST_JAVA=$jdk/bin/java QUORATE_TEST_LABS=test$$ test_built -Plab -pl deploy -am \
    "-Dtest.forks=$labs" "-Djvm=$root/deploy/testbed/test.d/bin/java" "$@"
}

compile_and_test() { # MODULE,... CLASS[#METHOD],...
  remove_stale_classes \
    && run_tests --fail-never test -pl "$1" -am "-Dtest=$2" -Dtest.excludedGroups= -Dtest.mustExist=false -Dtest.forks=1 \
      -Dtest.quiet=false -Dtest.simulationCompilers=4 \
    && each_has_run "$2"
}

named_host_tests() { host_tests "-Dtest=$1" && each_has_run "$1"; } # CLASS[#METHOD],...

# Maven is content if one of several names matches a test.
each_has_run() { # CLASS[#METHOD],...
  local name names class
  IFS=, read -ra names <<<"$1"
  ((${#names[@]} > 1)) || return 0
  for name in "${names[@]}"; do
    class=${name%%#*}
    grep -qE "Tests run: [1-9].*[ .]${class//\*/.*}([$].*)?$" "$logs/maven" || { say "No test of $name has run." && return 1; }
  done
}
