package io.zitipekko.api.history;

import io.zitipekko.actors.controller.history.fact.AccessChange;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.FieldChange;
import io.zitipekko.actors.controller.history.fact.Value;
import io.zitipekko.actors.controller.history.fact.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the fact of an entity's change. */
final class SampleEdit {
    private final Fact.Verb verb;
    private final String type;
    private final String name;
    private final List<String> fields;
    private final List<FieldChange> values = new ArrayList<>();
    private final List<AccessChange.Rule> rules = new ArrayList<>();
    private final List<AccessChange.Gain> gains = new ArrayList<>();
    private Fact.PersonChange person = Fact.PersonChange.NONE;

    private SampleEdit(Fact.Verb verb, String type, String name, String... fields) {
        this.verb = verb;
        this.type = type;
        this.name = name;
        this.fields = List.of(fields);
    }

    static SampleEdit created(String type, String name) {
        return new SampleEdit(Fact.Verb.CREATED, type, name);
    }

    static SampleEdit updated(String type, String name, String... fields) {
        return new SampleEdit(Fact.Verb.UPDATED, type, name, fields);
    }

    static SampleEdit deleted(String type, String name) {
        return new SampleEdit(Fact.Verb.DELETED, type, name);
    }

    static Values names(String... names) {
        return new Values(Stream.of(names).map(Value::name).toList(), 0);
    }

    static Values plain(String text) {
        return Values.of(Value.plain(text));
    }

    SampleEdit set(String path, Values to) {
        return with(path, FieldChange.How.SET, Values.NONE, to);
    }

    SampleEdit added(String path, Values more) {
        return with(path, FieldChange.How.ADDED, Values.NONE, more);
    }

    SampleEdit removed(String path, Values gone) {
        return with(path, FieldChange.How.REMOVED, Values.NONE, gone);
    }

    SampleEdit replaced(String path, Values before, Values after) {
        return with(path, FieldChange.How.REPLACED, before, after);
    }

    private SampleEdit with(String path, FieldChange.How how, Values before, Values after) {
        values.add(new FieldChange(path, how, before, after));
        return this;
    }

    SampleEdit person(Fact.PersonState state) {
        person = new Fact.PersonChange(state, Values.NONE, Values.NONE);
        return this;
    }

    SampleEdit joined(Values groups) {
        person = new Fact.PersonChange(Fact.PersonState.UNCHANGED, groups, Values.NONE);
        return this;
    }

    SampleEdit mayNowDial(String service) {
        gains.add(new AccessChange.Gain(true, AccessChange.Right.DIAL, names(service)));
        return this;
    }

    SampleEdit lets(String who, AccessChange.Right right, String what) {
        rules.add(new AccessChange.Rule(
                true,
                new AccessChange.Roles(names(who), false),
                right,
                new AccessChange.Roles(names(what), false),
                false));
        return this;
    }

    Fact fact() {
        return new Fact.Edit(
                verb,
                type,
                name,
                fields,
                values,
                Fact.Admission.NONE,
                person,
                new AccessChange(rules, gains, AccessChange.Administration.UNCHANGED));
    }
}
