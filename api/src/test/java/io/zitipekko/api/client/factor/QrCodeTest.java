package io.zitipekko.api.client.factor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.google.zxing.qrcode.decoder.Decoder;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QrCodeTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 60, 400, 1300})
    void aReaderFindsTheTextInThePicture(int length) throws Exception {
        String text = "otpauth://totp/openziti.io:" + "%C3%A4".repeat(length / 6 + 1) + "?secret=ABC";

        BufferedImage image = ImageIO.read(new ByteArrayInputStream(QrCode.png(text)));

        int width = image.getWidth();
        int height = image.getHeight();
        int[] pixels = image.getRGB(0, 0, width, height, null, 0, width);
        assertThat(new QRCodeReader()
                        .decode(new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(width, height, pixels))))
                        .getText())
                .isEqualTo(text);
    }

    /** A token with an EC signature has up to 520 characters, unless its controller has a very long name. */
    @Test
    void anEnrollmentTokenCanBeReadFromATerminal() throws Exception {
        String token = "eyJ-_.aZ09".repeat(52);

        List<String> lines = QrCode.forTerminal(token)
                .replaceAll("\u001B\\[[\\d;]+m", "")
                .lines()
                .toList();

        BitMatrix dots = new BitMatrix(lines.get(0).length(), 2 * lines.size());
        for (int y = 0; y < dots.getHeight(); y++) {
            for (int x = 0; x < dots.getWidth(); x++) {
                char both = lines.get(y / 2).charAt(x);
                if (both == '\u2588' || both == (y % 2 == 0 ? '\u2580' : '\u2584')) {
                    dots.set(x, y);
                }
            }
        }
        int[] code = dots.getEnclosingRectangle();
        BitMatrix bare = new BitMatrix(code[2], code[3]);
        for (int i = 0; i < code[2] * code[3]; i++) {
            if (dots.get(code[0] + i % code[2], code[1] + i / code[2])) {
                bare.set(i % code[2], i / code[2]);
            }
        }
        assertThat(new Decoder().decode(bare).getText()).isEqualTo(token);
        assertThat(dots.getWidth()).isEqualTo(bare.getWidth() + 4).isLessThanOrEqualTo(81);
    }
}
