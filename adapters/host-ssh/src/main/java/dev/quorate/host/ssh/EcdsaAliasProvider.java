package dev.quorate.host.ssh;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyFactorySpi;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import org.jspecify.annotations.Nullable;

/// Provides the JDK's key factory for elliptic curves under the name that sshj asks for. BouncyCastle calls it
/// `ECDSA`, the JDK `EC`. Without this, we could not connect to a host whose pinned key is an ECDSA key.
final class EcdsaAliasProvider extends Provider {
    private static final long serialVersionUID = 1;

    private EcdsaAliasProvider() {
        super("QuorateEcdsaName", "1", "the JDK's EC key factory under the name ECDSA");
        putService(new EcdsaService(this));
    }

    /// Registers the provider. A second call changes nothing.
    static void register() {
        Security.addProvider(new EcdsaAliasProvider());
    }

    private static final class EcdsaService extends Service {
        EcdsaService(Provider provider) {
            super(provider, "KeyFactory", "ECDSA", EcKeyFactory.class.getName(), null, null);
        }

        @Override
        public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
            return new EcKeyFactory(KeyFactory.getInstance("EC"));
        }
    }

    private static final class EcKeyFactory extends KeyFactorySpi {
        private final KeyFactory factory;

        EcKeyFactory(KeyFactory factory) {
            this.factory = factory;
        }

        @Override
        protected PublicKey engineGeneratePublic(KeySpec spec) throws InvalidKeySpecException {
            return factory.generatePublic(spec);
        }

        @Override
        protected PrivateKey engineGeneratePrivate(KeySpec spec) throws InvalidKeySpecException {
            return factory.generatePrivate(spec);
        }

        @Override
        protected <T extends KeySpec> T engineGetKeySpec(Key key, Class<T> spec) throws InvalidKeySpecException {
            return factory.getKeySpec(key, spec);
        }

        @Override
        protected Key engineTranslateKey(Key key) throws InvalidKeyException {
            return factory.translateKey(key);
        }
    }
}
