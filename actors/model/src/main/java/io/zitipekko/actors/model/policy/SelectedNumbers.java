package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * The selections of all service policies of one state, as numbers. This is a short form for very many selections.
 * Number n is the n-th identity or service in the lists here, counted from 0.
 */
public interface SelectedNumbers {
    List<IdentityId> identities();

    List<ServiceId> services();

    /** The identities that the policy selects. Callers must not change the bitmap. */
    RoaringBitmap identities(ServicePolicyId policy);

    /** The services that the policy selects. Callers must not change the bitmap. */
    RoaringBitmap services(ServicePolicyId policy);
}
