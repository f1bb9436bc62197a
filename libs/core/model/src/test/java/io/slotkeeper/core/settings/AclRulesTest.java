package io.slotkeeper.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclRulesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "on nopass ~* &* +@all; on nopass sanitize-payload ~* &* alldbs +@all",
                "on #a #b ~a ~b &x &y -@all; on #b #a ~b ~a resetchannels &y &x -@all",
                "on -@all +@hash +set +get -hdel; on -@all +@hash -hdel +get +set",
                "on +@all -config|set +json.get -vadd; on +@all -vadd -config|set +json.get",
                "on -@all (~x -@all +set) (~y) -@all +get); on -@all (~y) alldbs -@all +get) (~x alldbs -@all +set)"
            })
    void equivalentRulesAreEqual(String one, String other) {
        assertThat(AclRules.ordered(one)).isEqualTo(AclRules.ordered(other));
        assertThat(canonical(one)).isEqualTo(canonical(other));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "on +@all -@dangerous +keys; on +@all +keys -@dangerous",
                "on -@all +@read -@slow; on -@all -@slow +@read",
                "on -@all +config -config|set; on -@all -config|set +config",
                "on -@all +@hash -hexpire; on -@all -hexpire +@hash",
                "on +@all; on -@all +@fast +@slow",
                "on #a -@all; on #a #b -@all",
                "on -@all; off -@all",
                "on -@all; on skip-sanitize-payload -@all",
                "on alldbs -@all; on db=0 -@all",
                "on &* -@all; on resetchannels -@all",
                "on ~a -@all +get (~b -@all +set); on ~b -@all +get (~a -@all +set)"
            })
    void differentPermissionsAreNotEqual(String one, String other) {
        assertThat(AclRules.ordered(one)).isNotEqualTo(AclRules.ordered(other));
        assertThat(canonical(one)).isNotEqualTo(canonical(other));
    }

    /** The second rule set is what Redis 7.0 prints for the first. */
    @Test
    void redis70RewritesCommandRules() {
        assertThat(canonical("on +@all -@dangerous +keys"))
                .isEqualTo(canonical("on +@all -@admin -migrate -sort_ro -flushall -swapdb -flushdb -sort"
                        + " -restore-asking -restore -info"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "on sanitize-payload #a ~alldbs resetchannels alldbs +@all -keys; on #a ~alldbs resetchannels +@all -keys",
                "off -@all (alldbs -@all +get) (~b alldbs -@all); off -@all (-@all +get) (~b -@all)",
                "on db=0,1 -@all; on db=0,1 -@all",
                "on resetdbs -@all; on resetdbs -@all",
                "on db=0 alldbs +get; on db=0 alldbs +get",
                "skip-sanitize-payload sanitize-payload +get; skip-sanitize-payload sanitize-payload +get"
            })
    void portableRulesLoseOnlyDefaults(String printed, String portable) {
        assertThat(AclRules.portable(printed)).isEqualTo(portable);
    }

    @Test
    void selectorsAreReplayableUnlessAPatternSeemsToCloseThem() {
        assertThat(AclRules.isReplayable("on ~x) -@all (~a -@all +get) (-@all)"))
                .isTrue();
        assertThat(AclRules.isReplayable("on -@all (~a) -@all +get)")).isFalse();
    }

    @Test
    void passwordHashesAreRedactedFromErrors() {
        assertThat(AclRules.redact("modifier '!" + "aB".repeat(32) + "': no")).isEqualTo("modifier '!…': no");
    }

    @Test
    void aMissingUserHasNoRules() {
        assertThat(AclRules.ordered("")).isEmpty();
    }

    private static String canonical(String rules) {
        return AclRules.canonical("user app " + rules);
    }
}
