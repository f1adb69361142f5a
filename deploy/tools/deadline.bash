# shellcheck shell=bash disable=SC2034  # for those who source it
# How long a story or the lab waits for something that must happen: as long as the Java tests.
wait_seconds=${QUORATE_TEST_WAIT_SECONDS:-$(sed -n 's/.* DEFAULT_SECONDS = "\([0-9]*\)".*/\1/p' \
  "$(dirname "${BASH_SOURCE[0]}")/../../bot-core/model/src/test/java/dev/quorate/core/testing/Await.java")}
