package io.zitipekko.command.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestFieldsTest {
    private final RequestFields fields = new RequestFields();

    @Test
    void onlyTypedFieldsHaveTypesAndReadFiles(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("ca.pem"), "a\nb");
        fields.raw = List.of("a=true", "b=@id", "c=x=y");
        fields.typed = List.of("d=true", "e=-5", "f=007", "g=null", "h=1 2", "i=@" + file);

        assertThat(fields.json().replace('"', '\''))
                .isEqualTo("{'a':'true','b':'@id','c':'x=y','d':true,'e':-5,'f':'007','g':null,'h':'1 2','i':'a\\nb'}");
    }

    @Test
    void bracketsMakeObjectsAndLists() {
        fields.raw = List.of("file[expose][db][on][]=a", "file[expose][db][on][]=b", "file[name]=n", "none[]");

        assertThat(fields.json().replace('"', '\''))
                .isEqualTo("{'file':{'expose':{'db':{'on':['a','b']}},'name':'n'},'none':[]}");
    }

    @Test
    void aQueryKeepsEachValueAsText() {
        fields.raw = List.of("roleFilter[]=#a", "roleFilter[]=b&c=+");

        assertThat(Target.of("identities?limit=1").plus(fields.parameters()))
                .hasToString("identities?limit=1&roleFilter=%23a&roleFilter=b%26c%3D%2B");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3cret",
                "=s3cret",
                "a[=s3cret",
                "a[][b]=s3cret",
                "a=1 a=s3cret",
                "a=1 a[]=s3cret",
                "a=1 a[b]=s3cret",
                "a[]=1 a[b][c]=s3cret"
            })
    void aMalformedOrRepeatedFieldIsRefusedWithoutItsValue(String given) {
        fields.raw = List.of(given.split(" "));

        assertThatIllegalArgumentException().isThrownBy(fields::json).withMessageNotContaining("s3cret");
    }
}
